package dev.faultline.protocols.mapreduce;

import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.trace.Appointment;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the nodes of a MapReduce cluster report. Tasks have their job-wide numbers, and durations
 * are on the reporter's clock.
 */
public sealed interface MapReduceFact extends Fact {
  // Clients.

  record JobSubmitted(RequestId request) implements MapReduceFact {
    @Override
    public String describe() {
      return "submitted a job";
    }
  }

  /**
   * The client was told that the job succeeded, and listed its output. The digests of a partition's
   * files add up to that of its records.
   */
  record OutputRead(int job, List<FileStatus> files) implements MapReduceFact {
    public OutputRead {
      files = List.copyOf(files);
    }

    @Override
    public String describe() {
      return "listed the output of job " + job;
    }
  }

  // The resource manager. It reports a decision once it is durable, so a crash can keep a decision
  // and omit its fact.

  record JobAccepted(int job, RequestId request) implements MapReduceFact {
    @Override
    public String describe() {
      return "accepted job " + job;
    }
  }

  /**
   * Reported before it is durable, so a restarted resource manager may continue with this master.
   *
   * @param exited whether its host reported that it no longer runs, or refused a connection;
   *     otherwise it expired
   */
  record MasterLost(MasterId master, NodeId suspect, boolean exited, long silentNanos)
      implements MapReduceFact, Detection {
    @Override
    public String describe() {
      return "declared " + master + " on " + suspect + " lost";
    }
  }

  /** The master has missed a heartbeat, and still counts as alive. */
  record MasterSilent(MasterId master, long silentNanos) implements MapReduceFact, SilentFact {}

  /** After a restart, it is repeated for the last job that ran. */
  record JobFinished(int job, JobOutcome outcome) implements MapReduceFact {
    @Override
    public String describe() {
      return "recorded that job " + job + " " + outcome.description();
    }
  }

  // Job masters. One that has been replaced continues until it is told to stop.

  record MasterStarted(MasterId master) implements MapReduceFact, Appointment {
    @Override
    public String describe() {
      return "started " + master;
    }
  }

  /** The master has read the locations of the input blocks, by partition. */
  record InputLocated(MasterId master, List<LocatedBlock> blocks)
      implements MapReduceFact, SilentFact {
    public InputLocated {
      blocks = List.copyOf(blocks);
    }
  }

  /** A task was completed under an earlier master. Its output is on a worker, or else committed. */
  record TaskRecovered(MasterId master, int task, Optional<NodeId> worker)
      implements MapReduceFact {
    @Override
    public String describe() {
      return "recovered task "
          + task
          + " of job "
          + master.job()
          + worker.map(node -> " from " + node).orElse("");
    }
  }

  record WorkerRegistered(MasterId master, NodeId worker) implements MapReduceFact, SilentFact {}

  /** The worker has missed a heartbeat, and is still registered after the check of its timeouts. */
  record WorkerSilent(MasterId master, NodeId worker, long silentNanos)
      implements MapReduceFact, SilentFact {}

  /**
   * The master found no task for a slot. Only the first such slot after each heartbeat is reported.
   */
  record SlotLeftFree(MasterId master, NodeId worker, long clockNanos)
      implements MapReduceFact, SilentFact {}

  /** The worker has expired or, if {@code restarted}, has unregistered or begun a new session. */
  record WorkerLost(MasterId master, NodeId suspect, boolean restarted, long silentNanos)
      implements MapReduceFact, Detection {
    @Override
    public String describe() {
      return "declared worker " + suspect + " lost";
    }
  }

  record StageSearched(MasterId master, StragglerSearch search)
      implements MapReduceFact, SilentFact {}

  /** The task was runnable for {@code waitedNanos}, which is 0 for a backup. */
  record AttemptScheduled(
      AttemptId attempt,
      NodeId worker,
      TaskLocality locality,
      boolean backup,
      long waitedNanos,
      long clockNanos)
      implements MapReduceFact {
    @Override
    public String describe() {
      return "scheduled " + attempt + " on " + worker + (backup ? " as a backup" : "");
    }
  }

  /** The attempt, or its whole worker, had reported no progress for {@code silentNanos}. */
  record AttemptEnded(AttemptId attempt, AttemptOutcome outcome, long silentNanos, long clockNanos)
      implements MapReduceFact {
    @Override
    public String describe() {
      return "ended " + attempt + ": " + outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * The output of a completed task is given up; {@code fetchFailures} is 0 if its worker was lost.
   */
  record OutputLost(MasterId master, int task, NodeId worker, int fetchFailures)
      implements MapReduceFact {
    @Override
    public String describe() {
      return "gave up the output of task "
          + task
          + " of job "
          + master.job()
          + " on "
          + worker
          + (fetchFailures > 0 ? " after failed fetch " + fetchFailures : "");
    }
  }

  record CommitGranted(AttemptId attempt) implements MapReduceFact {
    @Override
    public String describe() {
      return "allowed " + attempt + " to commit";
    }
  }

  /** The output is in place; {@code renamed} is false if another master put it there. */
  record JobCommitted(MasterId master, boolean renamed) implements MapReduceFact {
    @Override
    public String describe() {
      return (renamed ? "committed" : "found") + " the output of job " + master.job();
    }
  }

  /** A task has reached its limit of attempts. */
  record JobFailed(MasterId master, int task) implements MapReduceFact {
    @Override
    public String describe() {
      return "failed job " + master.job() + " because of task " + task;
    }
  }

  // Workers.

  /** The worker was stopped, and has told its master. */
  record WorkerUnregistered(MasterId master) implements MapReduceFact {
    @Override
    public String describe() {
      return "unregistered from " + master;
    }
  }

  record AttemptStarted(AttemptId attempt) implements MapReduceFact {
    @Override
    public String describe() {
      return "started " + attempt;
    }
  }

  record FetchStarted(AttemptId attempt, NodeId source) implements MapReduceFact, SilentFact {}

  /** A fetch that has had no response is requested again. */
  record FetchRepeated(AttemptId attempt, long waitedNanos) implements MapReduceFact, SilentFact {}

  /**
   * Both numbers are 0 if the fetch failed or was cancelled. It is omitted when the attempt stops.
   */
  record FetchEnded(AttemptId attempt, NodeId source, int outputs, long bytes)
      implements MapReduceFact, SilentFact {}

  record FetchFailed(AttemptId attempt, NodeId source, List<Integer> tasks)
      implements MapReduceFact {
    public FetchFailed {
      tasks = List.copyOf(tasks);
    }

    @Override
    public String describe() {
      return "failed to fetch from " + source + " for " + attempt;
    }
  }

  /**
   * The attempt has applied its function.
   *
   * @param blockDigest the digest of the block that it read, or 0 if it reads other stages
   * @param fetchedOutputs the number of outputs of parent tasks in its input
   */
  record AttemptComputed(AttemptId attempt, long blockDigest, int fetchedOutputs, long outputDigest)
      implements MapReduceFact {
    @Override
    public String describe() {
      return "computed the output of " + attempt;
    }
  }

  /** The task's output is committed; {@code renamed} is false if it is that of another attempt. */
  record TaskCommitted(AttemptId attempt, boolean renamed) implements MapReduceFact {
    @Override
    public String describe() {
      return renamed
          ? "committed " + attempt
          : "found that another attempt had committed before " + attempt;
    }
  }

  /** The attempt has succeeded, failed or been killed, and its slot is free. A crash omits it. */
  record AttemptStopped(AttemptId attempt, boolean succeeded)
      implements MapReduceFact, SilentFact {}
}
