package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.KeyedRandom;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rewrites the faults of a recorded run in relative terms: a fixed time becomes a trigger on a
 * preceding fact, and a named server becomes "the leader". The faults can then be injected in the
 * same situation of another run.
 */
record FaultTriggerRewriter(RunTrace trace) {
  /** The kind of event that replaces a fault's fixed start time as its trigger. */
  enum TriggerKind {
    /** The last fact that one of the fault's target servers reported before the fault. */
    OWN_FACT,
    /** The last fact that any node reported before the fault. */
    ANY_FACT,
    /** The last time before the fault that a node became leader. */
    LEADERSHIP,
    /** The next disk sync of a target server. */
    SYNC
  }

  /**
   * Replaces the fixed time of a fault with a trigger.
   *
   * @param begin facts before this moment do not count, virtual nanoseconds
   * @return the unchanged fault if it has no fixed time, or no trigger is found
   */
  FaultAction rebound(FaultAction action, TriggerKind kind, long begin) {
    if (!(action.start() instanceof StartCondition.At(Duration time))) {
      return action;
    }
    if (kind == TriggerKind.SYNC) {
      return atSync(action, begin, time.toNanos());
    }
    return last(wanted(action.effect(), kind), begin, time.toNanos())
        .map(fact -> ScenarioEditor.withAnchor(action, after(fact, begin, time.toNanos())))
        .orElse(action);
  }

  private Predicate<Reported> wanted(Effect effect, TriggerKind kind) {
    return switch (kind) {
      case OWN_FACT -> fact -> ScenarioEditor.targets(effect).contains(fact.node());
      case ANY_FACT -> fact -> true;
      case LEADERSHIP -> fact -> fact.fact() instanceof Leadership;
      case SYNC -> fact -> false;
    };
  }

  private FaultAction atSync(FaultAction action, long begin, long time) {
    List<NodeId> targets = ScenarioEditor.targets(action.effect());
    if (targets.isEmpty()) {
      return action;
    }
    NodeId node = targets.getFirst();
    long earlier =
        trace.events().stream()
            .filter(event -> event.kind() == EventKind.SYNC && event.node().equals(node))
            .filter(event -> event.time() >= begin && event.time() < time)
            .count();
    StartCondition anchor =
        new StartCondition.OnDisk(
            StartCondition.DiskPoint.BEFORE_SYNC, Optional.of(node), (int) earlier + 1);
    return ScenarioEditor.withAnchor(action, anchor);
  }

  private Optional<Reported> last(Predicate<Reported> wanted, long begin, long end) {
    return trace.facts().stream()
        .filter(fact -> fact.time() >= begin && fact.time() <= end && wanted.test(fact))
        .reduce((first, second) -> second);
  }

  private StartCondition after(Reported fact, long begin, long time) {
    String kind = fact.fact().getClass().getSimpleName();
    long earlier =
        trace.facts().stream()
            .takeWhile(other -> other != fact)
            .filter(other ->
                other.time() >= begin
                    && other.node().equals(fact.node())
                    && other.fact().getClass() == fact.fact().getClass())
            .count();
    return new StartCondition.OnEvent(
        new FactTrigger(kind),
        Optional.of(fact.node()),
        (int) earlier + 1,
        Duration.ofNanos(time - fact.time()));
  }

  /** Half of the time, moves a fault from the n-th occurrence of its trigger to one from 1 to n. */
  static FaultAction atSomeOccurrence(FaultAction action, KeyedRandom random) {
    if (random.nextBoolean()) {
      return action;
    }
    StartCondition anchor =
        switch (action.start()) {
          case StartCondition.At at -> at;
          case StartCondition.OnEvent fact ->
              new StartCondition.OnEvent(
                  fact.event(), fact.node(), 1 + random.nextInt(fact.nth()), fact.offset());
          case StartCondition.OnDisk disk ->
              new StartCondition.OnDisk(disk.point(), disk.node(), 1 + random.nextInt(disk.nth()));
        };
    return ScenarioEditor.withAnchor(action, anchor);
  }

  /** Retargets the fault at the leader, if its target is the most recently elected server. */
  FaultAction retargeted(FaultAction action) {
    Optional<NodeId> leader =
        last(fact -> fact.fact() instanceof Leadership, 0, ScenarioEditor.time(action).toNanos())
            .map(Reported::node);
    boolean hits =
        leader.isPresent() && ScenarioEditor.targets(action.effect()).equals(List.of(leader.get()));
    return hits
        ? ScenarioEditor.withEffect(action, action.effect().aimedAt(new Target.Leader()))
        : action;
  }
}
