package dev.faultline.simulation;

import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.ScheduledOperationCounts;
import dev.faultline.workload.ScheduledOperationCounts.Cohort;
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
 * Keeps the workload running after the fault phase, and advances the simulation only as far as
 * callers ask. Time is counted in the 10 ms slots of {@link ScheduledOperationCounts}.
 */
final class PostFaultLoad {
  private final Simulation simulation;
  private final Workload workload;
  private final ScheduledOperationCounts cohorts;
  private final long faultPhaseEnd;

  private final long[] busyBefore;

  /** The backlog at the end of the fault phase, and after each interval since. */
  private final List<QueueBacklogSample> samples = new ArrayList<>();

  private final long interval;
  private BooleanSupplier endCondition = () -> false;
  private boolean ended;

  /** Resumes the load of these clients, and samples the backlog every {@code interval} slots. */
  PostFaultLoad(Simulation simulation, Set<NodeId> clients, long interval) {
    this.interval = interval;
    this.simulation = simulation;
    this.workload = Objects.requireNonNull(simulation.workload());

    this.faultPhaseEnd = simulation.settings().duration().toNanos();
    this.cohorts = workload.ledger().follow(faultPhaseEnd);
    this.busyBefore =
        simulation.cluster().servers().stream().mapToLong(Machine::busyNanos).toArray();
    samples.add(
        QueueBacklogSample.of(
            faultPhaseEnd / ScheduledOperationCounts.SLOT_NANOS, simulation.cluster().servers()));
    workload.goOn(clients);
  }

  /** Sets a condition that ends the run; it is tested after each backlog sample. */
  void endWhen(BooleanSupplier condition) {
    endCondition = condition;
  }

  int samples() {
    return samples.size();
  }

  /** Returns the backlog sampled this many intervals after the fault phase. */
  QueueBacklogSample sample(int number) {
    runUntil(samples.getFirst().slot() + number * interval);
    return samples.get(Math.min(number, samples.size() - 1));
  }

  /** Returns the counts so far of the operations scheduled in time slots {@code [from, to)}. */
  Cohort currentCounts(long from, long to) {
    return cohorts.between(from, to);
  }

  /** Returns whether the run was stopped or has no events left. */
  boolean isOver() {
    return ended || simulation.isStopped() || simulation.engine().isIdle();
  }

  /** Returns the current time slot. */
  long slot() {
    return simulation.engine().now() / ScheduledOperationCounts.SLOT_NANOS;
  }

  /** Runs to the end of a time slot and returns the number of operations scheduled in it. */
  long scheduledIn(long slot) {
    runUntil(slot + 1);
    return cohorts.in(slot).due();
  }

  /** Runs until the operations of slots {@code [from, to)} have ended or their counts suffice. */
  Cohort finalCounts(long from, long to, Predicate<Cohort> isEnough) {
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
      simulation.runTo(next * ScheduledOperationCounts.SLOT_NANOS - 1);
      samples.add(QueueBacklogSample.of(next, simulation.cluster().servers()));
      ended = !simulation.isStopped() && endCondition.getAsBoolean();
    }
    if (!ended) {
      simulation.runTo(slot * ScheduledOperationCounts.SLOT_NANOS - 1);
    }
  }

  /** Returns a server whose utilisation since the faults ended exceeds this share. */
  Optional<NodeId> busierThan(double share) {
    List<Machine<?>> servers = simulation.cluster().servers();
    double limit = share * (simulation.engine().now() - faultPhaseEnd);
    return IntStream.range(0, servers.size())
        .filter(i -> servers.get(i).busyNanos() - busyBefore[i] > limit)
        .mapToObj(i -> servers.get(i).id())
        .findFirst();
  }

  /**
   * Keeps the load up until the operations of the fault phase have ended, or until a time. A lost
   * operation may wait for long, so the extra load lasts at most as long as the fault phase.
   */
  static void drain(Simulation simulation, long limit) {
    Workload workload = Objects.requireNonNull(simulation.workload());
    Ledger ledger = workload.ledger();
    long loadEnd = Math.min(limit, 2 * simulation.settings().duration().toNanos());
    simulation.runWhile(() -> ledger.owed() > 0 && simulation.engine().now() < loadEnd);
    workload.endLoad();
    simulation.runWhile(() -> ledger.owed() > 0 && simulation.engine().now() < limit);
  }
}
