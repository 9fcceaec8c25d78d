package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.MetadataFact;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.CommitGranted;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A task commits only with its master's permission, and all partitions become visible at once. */
final class AtomicOutputCommitInvariant extends NamedInvariant {
  private record Task(MasterId master, int task) {}

  private final JobPlan plan;
  private final Set<String> permittedDirectories = new HashSet<>();

  /** The permission that a running attempt holds. */
  private final Map<Task, Sighting> grants = new HashMap<>();

  private final Map<Integer, Set<String>> partitionsByJob = new HashMap<>();

  private final OutputChangeDeduplicator changes = new OutputChangeDeduplicator();

  AtomicOutputCommitInvariant(JobPlan plan) {
    super(
        JobFactSummarizer.GROUP,
        "atomic-commit",
        "Output that becomes visible in several steps is left incomplete by a crash between them, or mixed with that of another attempt.",
        List.of(MetadataFact.EditApplied.class, CommitGranted.class, AttemptEnded.class));
    this.plan = plan;
  }

  @Override
  public boolean seesCause() {
    return true;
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
    Set<String> partitions = partitionsByJob.computeIfAbsent(change.job(), job -> new HashSet<>());
    switch (change.kind()) {
      case TASK_COMMIT -> {
        partitions.add(change.target());
        if (!permittedDirectories.remove(change.source())) {
          violated(
              verdicts,
              ViolationMessage.of(
                  "the task output %s was committed without the permission of a job master",
                  change.source()));
        }
      }
      case JOB_COMMIT -> {
        if (partitions.size() != plan.output().tasks()) {
          violated(
              verdicts,
              ViolationMessage.of(
                  "job %s was committed with %s output partitions instead of %s",
                  change.job(), partitions.size(), plan.output().tasks()));
        }
      }
      case PARTIAL_COMMIT ->
          violated(
              verdicts,
              ViolationMessage.of(
                  "the output %s became visible separately, not atomically with the commit of job %s",
                  change.target(), change.job()));
      case DELETION -> {}
    }
  }

  private void onFact(Fact fact, Verdicts verdicts) {
    if (fact instanceof CommitGranted(AttemptId attempt)) {
      permittedDirectories.add(JobPaths.attempt(attempt));
      Sighting other = grants.put(new Task(attempt.master(), attempt.task()), verdicts.sighting());
      if (other != null && !other.fact().equals(fact)) {
        verdicts.violated(
            evidence(other, verdicts),
            "%s was allowed to commit while another attempt had that permission",
            attempt);
      }
    } else if (fact instanceof AttemptEnded ended && !grants.isEmpty()) {
      AttemptId attempt = ended.attempt();
      grants.computeIfPresent(
          new Task(attempt.master(), attempt.task()),
          (task, grant) -> grant.fact().equals(new CommitGranted(attempt)) ? null : grant);
    }
  }
}
