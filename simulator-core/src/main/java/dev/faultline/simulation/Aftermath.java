package dev.faultline.simulation;

import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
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

  /** The backlog at the end of the fault phase, and after each interval since. */
  private final List<Backlog> samples = new ArrayList<>();

  private final long interval;
  private BooleanSupplier ends = () -> false;
  private boolean ended;

  /**
   * The load of these clients goes on from now.
   *
   * @param interval slots between two samples of the backlog
   */
  Aftermath(Simulation simulation, Set<NodeId> clients, long interval) {
    this.interval = interval;
    this.simulation = simulation;
    this.workload = Objects.requireNonNull(simulation.workload());

    this.healed = simulation.settings().duration().toNanos();
    this.cohorts = workload.ledger().follow(healed);
    this.busyBefore =
        simulation.cluster().servers().stream().mapToLong(Machine::busyNanos).toArray();
    samples.add(Backlog.of(healed / Cohorts.SLOT_NANOS, simulation.cluster().servers()));
    workload.goOn(clients);
  }

  /** Goes no further once a condition holds; it is tested after each sample of the backlog. */
  void endWhen(BooleanSupplier condition) {
    ends = condition;
  }

  /** How many samples of the backlog there are so far. */
  int samples() {
    return samples.size();
  }

  /** The backlog so many intervals after the fault phase. */
  Backlog sample(int number) {
    runUntil(samples.getFirst().slot() + number * interval);
    return samples.get(Math.min(number, samples.size() - 1));
  }

  /** The operations that were due from one slot to another, as far as they have come by now. */
  Cohort soFar(long from, long to) {
    return cohorts.between(from, to);
  }

  /** Was the run stopped, or will nothing ever happen in it? */
  boolean isOver() {
    return ended || simulation.isStopped() || simulation.engine().isIdle();
  }

  /** The slot that the run has come to. */
  long slot() {
    return simulation.engine().now() / Cohorts.SLOT_NANOS;
  }

  /** How many operations are due in a slot. */
  long dueIn(long slot) {
    runUntil(slot + 1);
    return cohorts.in(slot).due();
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
    while (!isOver() && samples.getLast().slot() + interval <= slot) {
      long next = samples.getLast().slot() + interval;
      simulation.runTo(next * Cohorts.SLOT_NANOS - 1);
      samples.add(Backlog.of(next, simulation.cluster().servers()));
      ended = !simulation.isStopped() && ends.getAsBoolean();
    }
    if (!ended) {
      simulation.runTo(slot * Cohorts.SLOT_NANOS - 1);
    }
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
