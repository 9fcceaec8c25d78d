package dev.faultline.explore.search;

import dev.faultline.explore.model.ModelNode;
import dev.faultline.explore.model.NodeStep;
import dev.faultline.explore.model.OperationFact;
import dev.faultline.history.Outcome;
import dev.faultline.schedule.Action;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the nodes did in any state of a search, as far as a pass has to state it. */
public final class StepCoverage {
  private final SortedSet<String> runningTimers = new TreeSet<>();
  private final SortedSet<String> firedTimers = new TreeSet<>();
  private final SortedSet<NodeId> clockReaders = new TreeSet<>();
  private final SortedSet<NodeId> withFixedDraws = new TreeSet<>();
  private boolean hasChoices;
  private boolean hasSucceeded;
  private boolean hasDelivered;

  void noteState(ModelNode node) {
    node.scheduledClock().running().forEach(timer -> runningTimers.add(timer.name()));
    if (node.scheduledClock().wasRead()) {
      clockReaders.add(node.self());
    }
  }

  void noteTransition(TransitionRunner.Result result) {
    for (NodeStep step : result.steps()) {
      hasChoices |= !step.inputs().choices().isEmpty();
      hasDelivered |= step.action() instanceof Action.Transmit;
      if (step.action() instanceof Action.Fire fire) {
        firedTimers.add(fire.timer());
      }
    }
    if (result.hasFixedDraws()) {
      withFixedDraws.add(result.node().self());
    }
    hasSucceeded |=
        result.facts().stream()
            .anyMatch(fact ->
                fact instanceof OperationFact.Completed(Outcome<?> outcome)
                    && outcome instanceof Outcome.Ok);
  }

  /** Returns the names of the timers that were running in some state. */
  public List<String> runningTimers() {
    return List.copyOf(runningTimers);
  }

  public List<String> firedTimers() {
    return List.copyOf(firedTimers);
  }

  public List<NodeId> clockReaders() {
    return List.copyOf(clockReaders);
  }

  /** Returns the nodes that made random draws of which only one result was tried. */
  public List<NodeId> withFixedDraws() {
    return List.copyOf(withFixedDraws);
  }

  /** Returns whether all results of some random draw were tried. */
  public boolean hasChoices() {
    return hasChoices;
  }

  /** Returns whether a message arrived. */
  public boolean hasDelivered() {
    return hasDelivered;
  }

  /** Returns whether an operation succeeded. */
  public boolean hasSucceeded() {
    return hasSucceeded;
  }
}
