package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobAccepted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterSilent;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A submission is one job with one outcome, and its masters follow each other within their limit.
 */
final class JobLifecycleInvariant extends NamedInvariant {
  private final HadoopConfig hadoop;
  private final Map<RequestId, Sighting> accepted = new HashMap<>();
  private final Map<Integer, Sighting> finished = new HashMap<>();
  private final Set<MasterId> started = new HashSet<>();
  private final Set<MasterId> lost = new HashSet<>();
  private final BitSet withFailedTask = new BitSet();

  JobLifecycleInvariant(HadoopConfig hadoop) {
    super(
        JobFactSummarizer.GROUP,
        "job-lifecycle",
        "A job that runs twice, changes its outcome or fails before its limits are reached misleads the client that submitted it.",
        List.of(
            JobAccepted.class,
            MasterStarted.class,
            MasterSilent.class,
            MasterLost.class,
            JobFailed.class,
            JobFinished.class));
    this.hadoop = hadoop;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof JobAccepted job) {
      Sighting earlier = accepted.put(job.request(), verdicts.sighting());
      if (earlier != null && !earlier.fact().equals(job)) {
        verdicts.violated(
            evidence(earlier, verdicts),
            "one submission was accepted a second time, as job %s",
            job.job());
      }
    } else if (fact instanceof MasterStarted(MasterId master)) {
      checkStart(master, verdicts);
    } else if (fact instanceof MasterLost loss) {
      lost.add(loss.master());
      if (!loss.exited() && loss.silentNanos() < hadoop.masterExpiry().toNanos()) {
        violated(
            verdicts,
            ViolationMessage.of(
                "%s was declared lost after only %s without a heartbeat, but the expiry interval is %s",
                loss.master(),
                Durations.format(loss.silentNanos()),
                Durations.format(hadoop.masterExpiry())));
      }
    } else if (fact instanceof MasterSilent silent
        && silent.silentNanos() >= hadoop.masterExpiry().toNanos()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s was not declared lost after %s without a heartbeat, although the expiry interval is %s",
              silent.master(),
              Durations.format(silent.silentNanos()),
              Durations.format(hadoop.masterExpiry())));
    } else if (fact instanceof JobFailed failed) {
      withFailedTask.set(failed.master().job());
    } else if (fact instanceof JobFinished job) {
      checkOutcome(job, verdicts);
    }
  }

  private void checkStart(MasterId master, Verdicts verdicts) {
    if (!started.add(master)) {
      violated(verdicts, "%s started twice", master);
    } else if (master.attempt() > hadoop.masterAttempts()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s started although mapreduce.am.max-attempts is %s",
              master, hadoop.masterAttempts()));
    } else if (master.attempt() > 1
        && !lost.contains(new MasterId(master.job(), master.attempt() - 1))) {
      violated(verdicts, "%s started although its predecessor was not declared lost", master);
    }
  }

  private void checkOutcome(JobFinished job, Verdicts verdicts) {
    Sighting earlier = finished.put(job.job(), verdicts.sighting());
    boolean justified =
        switch (job.outcome()) {
          case SUCCEEDED -> true; // OutputCommittedOnceInvariant checks this.
          case TASK_FAILED -> withFailedTask.get(job.job());
          case MASTERS_LOST -> lost.contains(new MasterId(job.job(), hadoop.masterAttempts()));
          case ABANDONED -> !started.contains(new MasterId(job.job(), 1));
        };
    if (earlier != null && !earlier.fact().equals(job)) {
      verdicts.violated(
          evidence(earlier, verdicts), "job %s has two different outcomes", job.job());
    } else if (!justified) {
      violated(
          verdicts,
          ViolationMessage.of(
              "the resource manager %s, although the condition for that outcome did not hold",
              job.describe()));
    }
  }
}
