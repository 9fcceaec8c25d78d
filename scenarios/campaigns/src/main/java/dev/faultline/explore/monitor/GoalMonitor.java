package dev.faultline.explore.monitor;

import dev.faultline.check.Sometimes;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** A coverage goal. */
final class GoalMonitor implements Monitor {
  private final Sometimes goal;
  private boolean isReached;

  GoalMonitor(Sometimes goal) {
    this.goal = goal;
  }

  @Override
  public boolean observes(Fact fact) {
    return !(fact instanceof SilentFact)
        && goal.observes().stream().anyMatch(wanted -> wanted.isInstance(fact));
  }

  @Override
  public void on(Fact fact, NodeId node, long event) {
    isReached = isReached || goal.happens(fact, node);
  }

  @Override
  public Optional<String> judge(SearchCoverage coverage) {
    if (isReached) {
      coverage.noteReached(goal.name());
    }
    return Optional.empty();
  }

  /** Whether a path has reached the goal would only multiply the states. */
  @Override
  public boolean isFinished() {
    return isReached;
  }
}
