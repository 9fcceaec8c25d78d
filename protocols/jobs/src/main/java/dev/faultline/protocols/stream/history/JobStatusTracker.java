package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobRunning;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.TaskStopped;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Whether the latest attempt runs. It knows of a crash before the job manager does. */
public final class JobStatusTracker {
  private final NodeId jobManager;
  private List<NodeId> placement = List.of();
  private long attempt;
  private boolean running;
  private boolean failed;
  private Optional<FailureCause> terminal = Optional.empty();

  public JobStatusTracker(StreamJobSetup setup) {
    this.jobManager = setup.jobManager();
  }

  public void on(Fact fact, NodeId node) {
    if (fact instanceof JobStarted started) {
      attempt = started.attempt();
      placement = started.placement();
      running = false;
      failed = false;
      terminal = Optional.empty();
    } else if (fact instanceof JobRunning) {
      running = true;
    } else if (fact instanceof JobFailed failure) {
      failed = true;
      terminal = failure.terminal() ? Optional.of(failure.cause()) : Optional.empty();
    } else if (fact instanceof TaskStopped stopped) {
      failed |= stopped.attempt() == attempt;
    } else if (fact instanceof Crashed) {
      failed |= node.equals(jobManager) || placement.contains(node);
    }
  }

  /** Returns the latest attempt, or 0. */
  public long attempt() {
    return attempt;
  }

  public boolean isRunning() {
    return running && !failed;
  }

  /** Returns whether the restart strategy ended the job, rather than the loss of its metadata. */
  public boolean hasReachedRestartLimit() {
    return terminal.filter(cause -> cause != FailureCause.METADATA_LOST).isPresent();
  }

  /** Says why the job has ended, if it has. */
  public Optional<String> permanentFailure() {
    return terminal.map(cause -> "the job failed permanently: " + cause.describe());
  }
}
