package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.fault.Effects.Undo;
import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivityKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Slows machines and disks, and explains a slowdown that delayed nothing. */
record SlowdownFaultApplier(Effects effects, Cluster cluster, Engine engine) {

  Undo slow(List<NodeId> nodes, double factor, long byNanos) {
    List<NodeActivityKind> delayed = new ArrayList<>();
    if (factor > 1) {
      delayed.addAll(List.of(NodeActivityKind.WORK, NodeActivityKind.DISK_WAIT));
    }
    if (byNanos > 0) {
      delayed.add(NodeActivityKind.QUEUED_HANDLER);
    }
    FaultedNodeActivityCounter counter = new FaultedNodeActivityCounter(delayed);
    LateSyncs lateSyncs = new LateSyncs(cluster.machines(nodes), engine);
    boolean isDown = cluster.machines(nodes).stream().noneMatch(Machine::isUp);
    return effects
        .each(
            nodes,
            counter,
            machine -> machine.slow(factor, byNanos),
            (machine, cause) -> {
              lateSyncs.endSlowdown();
              machine.endSlow(factor, byNanos);
            })
        .idleIf(
            () -> counter.isZero() && (factor == 1 || lateSyncs.isEmpty()),
            () -> isDown ? "the target was down" : whyNothingSlowed(nodes, factor, byNanos));
  }

  /** Finds the syncs that a slowdown began, and that something waited for only after its end. */
  private static final class LateSyncs {
    private final List<Machine<?>> machines;
    private final Engine engine;
    private final long from;
    private long to = Long.MAX_VALUE;

    LateSyncs(List<Machine<?>> machines, Engine engine) {
      this.machines = machines;
      this.engine = engine;
      this.from = engine.now();
    }

    void endSlowdown() {
      to = engine.now();
    }

    boolean isEmpty() {
      return machines.stream().noneMatch(machine -> machine.hasLateSync(from, to));
    }
  }

  /**
   * Returns whether a slowdown has only a factor, and the nodes take no time to handle messages.
   */
  boolean hasNothingToMultiply(List<NodeId> nodes, double factor, long byNanos) {
    return factor > 1
        && byNanos == 0
        && cluster.machines(nodes).stream().noneMatch(Machine::takesTimeWhenSlowed);
  }

  private String whyNothingSlowed(List<NodeId> nodes, double factor, long byNanos) {
    if (factor == 1 && byNanos == 0) {
      return "it needs a 'factor' above 1x, or a delay in 'by'";
    }
    if (!hasNothingToMultiply(nodes, factor, byNanos)) {
      return "the target had nothing to handle";
    }
    String cure = "the target has no processing time for 'factor' to multiply; add 'by: 10ms'";
    if (nodes.stream().allMatch(cluster.containers()::covers)) {
      return cure + ", or set 'cpu' or 'wait' on its endpoints";
    }
    return nodes.stream().anyMatch(cluster::isServer) ? cure + ", or set system.serviceTime" : cure;
  }

  Undo slowDisk(List<NodeId> nodes, double factor) {
    return delaySyncs(
        nodes,
        machine -> machine.slowDisk(factor),
        machine -> machine.endSlowDisk(factor),
        factor == 1);
  }

  Undo slowSyncs(List<NodeId> nodes, long nanos) {
    return delaySyncs(
        nodes,
        machine -> machine.disk().startMinSyncTime(nanos),
        machine -> machine.disk().endMinSyncTime(nanos),
        /* isFactorOne= */ false);
  }

  private Undo delaySyncs(
      List<NodeId> nodes,
      Consumer<Machine<?>> begin,
      Consumer<Machine<?>> end,
      boolean isFactorOne) {
    FaultedNodeActivityCounter waits = new FaultedNodeActivityCounter(NodeActivityKind.DISK_WAIT);
    LateSyncs lateSyncs = new LateSyncs(cluster.machines(nodes), engine);
    return effects
        .disks()
        .skippedUnless(
            nodes,
            machine -> machine.disk().syncsBegun() + machine.activity(NodeActivityKind.DISK_WAIT),
            "no disk sync began during the fault",
            () ->
                effects.each(
                    nodes,
                    waits,
                    begin,
                    (machine, cause) -> {
                      lateSyncs.endSlowdown();
                      end.accept(machine);
                    }))
        .idleIf(() -> isFactorOne, () -> "it needs a factor above 1x")
        .idleIf(
            () -> waits.isZero() && lateSyncs.isEmpty(),
            () -> "nothing waited for a sync that takes time; see disk.sync")
        .explainedBy(() -> isFactorOne ? Optional.empty() : backgroundSyncAdvice(nodes));
  }

  private Optional<String> backgroundSyncAdvice(List<NodeId> nodes) {
    return cluster.machines(nodes).stream()
        .flatMap(machine -> machine.disk().backgroundSyncSetting().stream())
        .findFirst()
        .map(setting -> "no request waits for a sync; set " + setting);
  }
}
