package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.MetadataFact;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A job that succeeds has committed its output, and what readers can see is never replaced. */
final class OutputCommittedOnceInvariant extends NamedInvariant {
  private record Writer(String directory, Sighting seen) {}

  /** The edit that first made output visible, by job. */
  private final Map<Integer, Sighting> visible = new HashMap<>();

  /** The attempt that first moved a file into a final directory, by that directory. */
  private final Map<String, Writer> writers = new HashMap<>();

  private final OutputChangeDeduplicator changes = new OutputChangeDeduplicator();

  OutputCommittedOnceInvariant() {
    super(
        JobFactSummarizer.GROUP,
        "committed-once",
        "Other jobs read an output as soon as it is committed. If it is replaced or deleted later, they see missing, duplicate or mixed records.",
        List.of(MetadataFact.EditApplied.class, JobFinished.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof MetadataFact.EditApplied edit) {
      changes.next(edit).ifPresent(change -> onChange(change, verdicts));
    } else {
      onFact(fact, verdicts);
    }
  }

  private void onChange(CommittedOutputChange change, Verdicts verdicts) {
    Sighting earlier = visible.get(change.job());
    switch (change.kind()) {
      case TASK_COMMIT -> {}
      case JOB_COMMIT -> {
        visible.put(change.job(), verdicts.sighting());
        if (earlier != null) {
          verdicts.violated(
              evidence(earlier, verdicts),
              "the output of job %s was committed twice",
              change.job());
        }
      }
      case PARTIAL_COMMIT -> {
        visible.putIfAbsent(change.job(), verdicts.sighting());
        checkWriter(parent(change.source()), parent(change.target()), verdicts);
      }
      case DELETION -> {
        if (earlier != null) {
          verdicts.violated(
              evidence(earlier, verdicts),
              "the output of job %s was deleted after it had been committed",
              change.job());
        }
      }
    }
  }

  private void checkWriter(String source, String target, Verdicts verdicts) {
    Writer first = writers.putIfAbsent(target, new Writer(source, verdicts.sighting()));
    if (first != null && !first.directory().equals(source)) {
      verdicts.violated(
          evidence(first.seen(), verdicts),
          "%s received files of two attempts, %s and %s",
          target,
          first.directory(),
          source);
    }
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private void onFact(Fact fact, Verdicts verdicts) {
    if (fact instanceof JobFinished(int job, JobOutcome outcome)
        && outcome == JobOutcome.SUCCEEDED
        && !visible.containsKey(job)) {
      violated(verdicts, "job %s was reported as successful before its output was committed", job);
    }
  }
}
