package dev.faultline.fault;

import dev.faultline.fault.Effects.Undo;
import dev.faultline.node.Machine;
import dev.faultline.node.NodeActivityKind;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Fails, fills and corrupts disks, and explains a fault that no node noticed. */
record DiskFaultApplier(Effects effects, Cluster cluster) {
  Undo fail(List<NodeId> nodes) {
    return skippedUnless(
        nodes,
        Machine::syncs,
        "no disk sync ended during the fault",
        () ->
            effects.each(
                nodes,
                machine -> machine.disk().startFailing(),
                (machine, cause) -> end(machine, machine.disk()::endFailing, cause)));
  }

  /** Makes a disk fault count as skipped unless it raised the counter {@code disturbed}. */
  Undo skippedUnless(
      List<NodeId> nodes, ToLongFunction<Machine<?>> disturbed, String why, Supplier<Undo> begin) {
    List<Machine<?>> machines = cluster.machines(nodes);
    LongSupplier count = () -> machines.stream().mapToLong(disturbed).sum();
    long before = count.getAsLong();
    Undo undo = begin.get();
    return new Undo() {
      private OptionalLong atEnd = OptionalLong.empty();

      @Override
      public void run(long cause) {
        atEnd = OptionalLong.of(count.getAsLong());
        undo.run(cause);
      }

      @Override
      public String skipped() {
        return atEnd.orElseGet(count) > before ? "" : why;
      }
    };
  }

  /** Fills disks. A node notices that when it syncs a refused write, which may be much later. */
  Undo fill(List<NodeId> nodes) {
    FaultedNodeActivityCounter failedSyncs =
        new FaultedNodeActivityCounter(NodeActivityKind.NO_SPACE);
    cluster.machines(nodes).forEach(failedSyncs::add);
    return skippedUnless(
            nodes,
            machine -> machine.disk().refusedWrites(),
            "nothing was written",
            () ->
                effects.each(
                    nodes,
                    machine -> machine.disk().startFull(),
                    (machine, cause) -> end(machine, machine.disk()::endFull, cause)))
        .idleIf(failedSyncs::isZero, () -> "the run ended before a refused write was synced");
  }

  /** Damages a random fraction of the durable records on the nodes' disks. */
  Undo rot(List<NodeId> nodes, Share share) {
    // Never stopped, because the damage stays.
    FaultedNodeActivityCounter reads =
        new FaultedNodeActivityCounter(NodeActivityKind.DAMAGED_READ);
    List<Machine<?>> machines = cluster.machines(nodes);
    boolean damaged = false;
    for (Machine<?> machine : machines) {
      reads.add(machine);
      damaged |= machine.disk().rot(share);
    }
    String skipped = damaged ? "" : "nothing was damaged";
    boolean areReadsCounted = machines.stream().allMatch(it -> it.disk().reportsDamagedReads());
    return Effects.undo(cause -> {}, () -> skipped)
        .idleIf(
            () -> areReadsCounted && reads.isZero(),
            () ->
                "no damaged record was read; add a later crash with 'for', so that the node restarts and reads its disk");
  }

  /** Ends a disk fault, and restarts the node if the fault had crashed it. */
  private void end(Machine<?> machine, Runnable repair, long cause) {
    repair.run();
    if (!machine.isUp() && !effects.isHeldDown(machine.id())) {
      machine.start(cause);
    }
  }
}
