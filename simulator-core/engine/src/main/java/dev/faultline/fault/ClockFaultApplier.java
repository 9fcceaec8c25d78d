package dev.faultline.fault;

import dev.faultline.fault.Effects.Undo;
import dev.faultline.node.NodeActivityKind;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.List;

/** Changes clocks, and explains a change that no node could notice. */
final class ClockFaultApplier {
  private final Effects effects;
  private final Cluster cluster;
  private final ActiveClockDrifts drifts = new ActiveClockDrifts();

  ClockFaultApplier(Effects effects, Cluster cluster) {
    this.effects = effects;
    this.cluster = cluster;
  }

  /** Sets the drift of the nodes' clocks; of several active faults, the newest one applies. */
  Undo drift(List<NodeId> nodes, Drift drift) {
    boolean isUnchanged =
        drift.partsPerBillion() == 0
            && cluster.machines(nodes).stream().allMatch(it -> it.clock().drift().equals(drift));
    ActiveClockDrifts.Entry entry = drifts.entry(drift);
    FaultedNodeActivityCounter timers = new FaultedNodeActivityCounter(NodeActivityKind.TIMER);
    // Never stopped, because the clocks keep the time that they have gained or lost.
    FaultedNodeActivityCounter reads =
        new FaultedNodeActivityCounter(
            NodeActivityKind.MONOTONIC_CLOCK_READ, NodeActivityKind.WALL_CLOCK_READ);
    return effects
        .each(
            nodes,
            timers,
            machine -> {
              reads.add(machine);
              drifts.add(machine, entry);
            },
            (machine, cause) -> drifts.remove(machine, entry))
        .idleIf(() -> isUnchanged, () -> "it needs a drift other than 0%")
        .idleIf(
            () -> timers.isZero() && reads.isZero(),
            () -> "the target had no timer and read no clock");
  }

  Undo jump(List<NodeId> nodes, long nanos) {
    FaultedNodeActivityCounter reads =
        new FaultedNodeActivityCounter(NodeActivityKind.WALL_CLOCK_READ);
    return effects
        .each(
            nodes,
            reads,
            machine -> machine.clock().jump(nanos),
            (machine, cause) -> machine.clock().jump(-nanos))
        .idleIf(() -> nanos == 0, () -> "it needs a jump other than 0s")
        .idleIf(
            reads::isZero,
            () -> "nothing read the wall clock, and a jump does not affect timers; 'drift' does");
  }
}
