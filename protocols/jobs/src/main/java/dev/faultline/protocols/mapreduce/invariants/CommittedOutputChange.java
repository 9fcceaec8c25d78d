package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.MetadataFact;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.trace.Fact;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An edit of the namespace that changed a job's committed output. Commits are judged by these, not
 * by what masters and workers say that they did.
 *
 * @param source the path that was renamed; empty for a deletion
 */
record CommittedOutputChange(int job, Kind kind, String source, String target) {
  enum Kind {
    TASK_COMMIT,
    JOB_COMMIT,
    /** A rename to a path inside the final directory. */
    PARTIAL_COMMIT,
    DELETION
  }

  private static final Pattern JOB = Pattern.compile("/([0-9]+)(?:/|$)");

  static Optional<CommittedOutputChange> of(Fact fact) {
    if (fact instanceof MetadataFact.EditApplied applied
        && applied.result().isPresent()
        && applied.result().get().status() == FileOperationStatus.OK) {
      if (applied.edit().mutation() instanceof NameNodeCall.Rename rename) {
        return of(rename.from(), rename.to());
      }
      if (applied.edit().mutation() instanceof NameNodeCall.Delete delete) {
        return of("", delete.path());
      }
    }
    return Optional.empty();
  }

  private static Optional<CommittedOutputChange> of(String source, String target) {
    Matcher number = JOB.matcher(target);
    if (!number.find()) {
      return Optional.empty();
    }
    int job = Integer.parseInt(number.group(1));
    return kind(job, source, target)
        .map(kind -> new CommittedOutputChange(job, kind, source, target));
  }

  private static Optional<Kind> kind(int job, String source, String target) {
    String output = JobPaths.output(job);
    if (source.isEmpty()) {
      return target.startsWith(output) || output.startsWith(target)
          ? Optional.of(Kind.DELETION)
          : Optional.empty();
    }
    if (target.startsWith(output)) {
      return Optional.of(target.equals(output) ? Kind.JOB_COMMIT : Kind.PARTIAL_COMMIT);
    }
    return target.startsWith(JobPaths.committed(job))
        ? Optional.of(Kind.TASK_COMMIT)
        : Optional.empty();
  }

  String describe() {
    return kind == Kind.DELETION ? "deleted " + target : "renamed " + source + " to " + target;
  }
}
