package dev.faultline.fault;

import dev.faultline.fault.Effects.Undo;
import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivity;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Slows machines and disks, and explains a slowdown that delayed nothing. */
record SlowdownEffects(Effects effects, Cluster cluster) {

  Undo slow(List<NodeId> nodes, double factor, long byNanos) {
    List<NodeActivity> delayed = new ArrayList<>();
    if (factor > 1) {
      delayed.addAll(List.of(NodeActivity.WORK, NodeActivity.DISK_WAIT));
    }
    if (byNanos > 0) {
      delayed.add(NodeActivity.QUEUED_HANDLER);
    }
    ActivityCounter counter = new ActivityCounter(delayed);
    return effects
        .each(
            nodes,
            counter,
            machine -> machine.slow(factor, byNanos),
            (machine, cause) -> machine.endSlow(factor, byNanos))
        .idleIf(counter::isZero, () -> whyNothingSlowed(nodes, factor, byNanos));
  }

  private String whyNothingSlowed(List<NodeId> nodes, double factor, long byNanos) {
    if (factor == 1 && byNanos == 0) {
      return "it needs a factor above 1x, or by";
    }
    if (byNanos > 0 || cluster.machines(nodes).stream().anyMatch(Machine::takesTimeWhenSlowed)) {
      return "the target had nothing to handle";
    }
    String cure = "nothing took time that factor could multiply; add by: 10ms";
    if (nodes.stream().allMatch(cluster.containers()::covers)) {
      return cure + ", or give its endpoints cpu or wait";
    }
    return nodes.stream().anyMatch(cluster::isServer) ? cure + ", or set system.serviceTime" : cure;
  }

  Undo slowDisk(List<NodeId> nodes, double factor) {
    ActivityCounter waits = new ActivityCounter(NodeActivity.DISK_WAIT);
    Supplier<Undo> slowed =
        () ->
            effects.each(
                nodes,
                waits,
                machine -> machine.slowDisk(factor),
                (machine, cause) -> machine.endSlowDisk(factor));
    return effects
        .onDisks(
            nodes,
            machine -> machine.disk().syncsBegun() + machine.activity(NodeActivity.DISK_WAIT),
            "no sync began",
            slowed)
        .idleIf(() -> factor == 1, () -> "it needs a factor above 1x")
        .idleIf(waits::isZero, () -> whyNothingWaited(nodes));
  }

  private String whyNothingWaited(List<NodeId> nodes) {
    Optional<String> setting =
        cluster.machines(nodes).stream()
            .flatMap(machine -> machine.disk().backgroundSyncSetting().stream())
            .findFirst();
    return setting
        .map(name -> "no request waits for a sync; set " + name)
        .orElse("nothing waited for a sync that takes time; see disk.sync");
  }
}
