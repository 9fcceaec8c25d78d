package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceFact;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptComputed;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStopped;
import dev.faultline.protocols.mapreduce.MapReduceFact.CommitGranted;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchRepeated;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.InputLocated;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobAccepted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobCommitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobSubmitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterSilent;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskCommitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerRegistered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerSilent;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerUnregistered;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.trace.Fact;
import java.util.Optional;

/** Says what a fact asserts about one job, for the explanation of a violation. */
final class JobFactSummarizer {
  /** Faults can keep a run from reaching any one mechanism; liveness is checked separately. */
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("mapreduce", (fact, node) -> of(fact))
          .claimingOnlyObservedFacts()
          .mayBeIdle();

  private JobFactSummarizer() {}

  static Optional<FactAssertion> of(Fact fact) {
    if (fact instanceof MapReduceFact own) {
      return Optional.of(new FactAssertion(subject(own), fact.describe()));
    }
    return CommittedOutputChange.of(fact)
        .map(change -> new FactAssertion("job " + change.job(), change.describe()));
  }

  private static String subject(MapReduceFact fact) {
    return switch (fact) {
      case JobSubmitted submitted -> "request " + submitted.request();
      case JobAccepted accepted -> "request " + accepted.request();
      case OutputRead read -> "job " + read.job();
      case JobFinished finished -> "job " + finished.job();
      case MasterLost lost -> jobOf(lost.master());
      case MasterStarted started -> jobOf(started.master());
      case InputLocated located -> jobOf(located.master());
      case TaskRecovered recovered -> jobOf(recovered.master());
      case WorkerRegistered registered -> jobOf(registered.master());
      case WorkerUnregistered left -> jobOf(left.master());
      case WorkerLost lost -> jobOf(lost.master());
      case MasterSilent silent -> jobOf(silent.master());
      case WorkerSilent silent -> jobOf(silent.master());
      case SlotLeftFree slot -> jobOf(slot.master());
      case StageSearched searched -> jobOf(searched.master());
      case OutputLost lost -> jobOf(lost.master());
      case JobCommitted committed -> jobOf(committed.master());
      case JobFailed failed -> jobOf(failed.master());
      case AttemptScheduled scheduled -> taskOf(scheduled.attempt());
      case AttemptEnded ended -> taskOf(ended.attempt());
      case CommitGranted granted -> taskOf(granted.attempt());
      case AttemptStarted started -> taskOf(started.attempt());
      case FetchStarted fetch -> taskOf(fetch.attempt());
      case FetchRepeated fetch -> taskOf(fetch.attempt());
      case FetchEnded fetch -> taskOf(fetch.attempt());
      case FetchFailed fetch -> taskOf(fetch.attempt());
      case AttemptComputed computed -> taskOf(computed.attempt());
      case TaskCommitted committed -> taskOf(committed.attempt());
      case AttemptStopped stopped -> taskOf(stopped.attempt());
    };
  }

  private static String jobOf(MasterId master) {
    return "job " + master.job();
  }

  private static String taskOf(AttemptId attempt) {
    return "task " + attempt.task() + " of " + jobOf(attempt.master());
  }
}
