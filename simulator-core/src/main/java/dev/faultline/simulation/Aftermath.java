package dev.faultline.simulation;

import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.Workload;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A run whose load goes on after the fault phase. It runs as far as the questions about it need.
 * Time is counted in the slots of {@link Cohorts}.
 */
final class Aftermath {
  private final Simulation simulation;
  private final Workload workload;
  private final Cohorts cohorts;
  private final long healed;

  private final long[] busyBefore;

  /** The load of these clients goes on from now. */
  Aftermath(Simulation simulation, Set<NodeId> clients) {
    this.simulation = simulation;
    this.workload = Objects.requireNonNull(simulation.workload());

    this.healed = simulation.settings().duration().toNanos();
    this.cohorts = workload.ledger().follow(healed);
    this.busyBefore =
        simulation.cluster().servers().stream().mapToLong(Machine::busyNanos).toArray();
    workload.goOn(clients);
  }

  /** Was the run stopped, or will nothing ever happen in it? */
  boolean isOver() {
    return simulation.isStopped() || simulation.engine().isIdle();
  }

  /** The slot that the run has come to. */
  long slot() {
    return simulation.engine().now() / Cohorts.SLOT_NANOS;
  }

  /** How many operations are due in a slot. */
  long dueIn(long slot) {
    runUntil(slot + 1);
    return cohorts.between(slot, slot + 1).due();
  }

  /**
   * The operations that are due from one slot to another, once all have ended or enough is known.
   */
  Cohort settled(long from, long to, Predicate<Cohort> isEnough) {
    for (long wait = 0; ; wait += 1 + wait / 4) {
      runUntil(to + wait);
      Cohort cohort = cohorts.between(from, to);
      if (cohort.ended() == cohort.due() || isEnough.test(cohort) || isOver()) {
        return cohort;
      }
    }
  }

  private void runUntil(long slot) {
    simulation.runTo(slot * Cohorts.SLOT_NANOS - 1);
  }

  /** A server that has been busy for more than this share of the time since the faults ended. */
  Optional<NodeId> busierThan(double share) {
    List<Machine<?>> servers = simulation.cluster().servers();
    double limit = share * (simulation.engine().now() - healed);
    return IntStream.range(0, servers.size())
        .filter(i -> servers.get(i).busyNanos() - busyBefore[i] > limit)
        .mapToObj(i -> servers.get(i).id())
        .findFirst();
  }

  /**
   * Lets the operations of the fault phase end under the load that they would have met. One that
   * was lost may be awaited for long, so the load lasts no longer than the fault phase did.
   */
  void drain() {
    Ledger ledger = workload.ledger();
    simulation.runWhile(() -> ledger.owed() > 0 && simulation.engine().now() < 2 * healed);
    workload.endLoad();
    simulation.runWhile(() -> ledger.owed() > 0);
  }
}
