package dev.faultline.simulation;

import static dev.faultline.simulation.GoodputSample.slots;
import static dev.faultline.simulation.GoodputSample.time;

import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Recovery under load: the faults are over, clients go on, and about as many of their operations
 * have to succeed as without faults. Probes would not do: an overload that feeds on itself ends
 * when the load does.
 *
 * <p>An operation counts where it was due, so what the faults left open is not held against the
 * time after them.
 */
final class Goodput {
  /** Of so many operations, 95 % do not succeed by luck where one server of ten is dead. */
  private static final int OPERATIONS_PER_WINDOW = 1000;

  /** Unless the bound is strict, no system is blamed after fewer. */
  private static final int LEAST_WINDOWS = 10;

  /**
   * A server that is nearly saturated takes 14 times as long to get rid of a backlog; with bad luck
   * longer.
   */
  private static final int BACKLOG_FACTOR = 25;

  private final Simulation simulation;
  private final WorkloadSettings load;
  private final boolean isStrict;
  private final Set<NodeId> clients;
  private final Aftermath run;
  private final Baseline baseline;
  private final Collapse collapse;

  /** The slot from which the bound counts. */
  private final long calm;

  /** The length of a window is a multiple of this, so that it has whole bursts; slots. */
  private final long cycle;

  /** However many operations come, a window has so many slots. */
  private final long shortest;

  /** Where operations are rare, a window has those that come in so many slots. */
  private final long longEnough;

  /** Lets the load go on from now. */
  Goodput(Simulation simulation, Recovery recovery) {
    this.simulation = simulation;
    this.load = simulation.settings().workload().orElseThrow();
    this.isStrict = recovery.proof() == Recovery.Proof.GOODPUT;
    this.clients = Objects.requireNonNull(simulation.workload()).clientsUp();
    this.calm = slots(isStrict ? lastFaultEnded(simulation) : simulation.engine().now());
    this.cycle =
        load.arrivals().orElse(null) instanceof Arrivals.Bursts(Duration on, Duration off)
            ? slots(on.plus(off).toNanos())
            : 1;
    long interval = Collapse.interval(simulation, cycle);
    this.run = new Aftermath(simulation, clients, interval);
    this.baseline = new Baseline(simulation, clients, interval, isStrict);
    this.collapse = new Collapse(simulation, run, baseline, interval);
    this.shortest =
        Math.min(
            slots(recovery.bound().toNanos()) / LEAST_WINDOWS, slots(simulation.engine().now()));
    this.longEnough = slots(Math.max(simulation.engine().now(), recovery.bound().toNanos()));
  }

  /**
   * A strict bound counts from the end of the last fault, which may be long before that of their
   * phase.
   */
  static void prepare(Deployment<?> system, Ledger ledger) {
    // What is wrong with the answer is told when the recovery asks again.
    Recovery recovery =
        new Breaches().ask(system, "recovery", system::recovery, GuardedDeployment.SOON);
    if (recovery.proof() == Recovery.Proof.GOODPUT) {
      ledger.follow(0);
    }
  }

  private static long lastFaultEnded(Simulation simulation) {
    return simulation.faults().spans().stream().mapToLong(FaultSpan::to).max().orElse(0);
  }

  /**
   * Goes on until goodput is back, or should have been. What it says of a run that was stopped
   * meanwhile means nothing.
   *
   * @param boundNanos without what waits at the servers
   * @param backlog how long the busiest of them takes for that, nanoseconds; asked once what faults
   *     held back has reached them
   */
  Liveness judge(long boundNanos, LongSupplier backlog) {
    if (clients.isEmpty()) {
      return Baseline.undecided("no client is up");
    }
    long bound = calm + slots(boundNanos);
    if (simulation.settings().semantics().isAtLeast(Semantics.V2)) {
      collapse.watch(bound);
    }
    return awaitGoodput(bound, backlog);
  }

  private Liveness awaitGoodput(long settledBy, LongSupplier backlog) {
    long bound = settledBy;
    GoodputSample last =
        await(bound, window -> load.isClosedLoop() || baseline.servesNearlyAll(window.cohort()));
    if (!hasCollapsed() && !baseline.servesNearlyAll(last.cohort())) {
      last = await(bound, baseline::isBack);
    }
    if (!hasCollapsed() && !isStrict && !baseline.isBack(last)) {
      bound = Math.max(bound, run.slot()) + BACKLOG_FACTOR * slots(backlog.getAsLong());
      long seen = last.from();
      last =
          await(
              bound,
              window ->
                  baseline.isBack(window)
                      || (window.from() >= seen
                          && baseline.withoutFaults(window).succeeded() == 0));
    }
    if (hasCollapsed()) {
      return collapse.verdict().orElseThrow();
    }
    return baseline.isBack(last) ? passed(last) : notBack(last, bound);
  }

  /** Was the run ended early because its backlog only grows? */
  boolean hasCollapsed() {
    return collapse.verdict().isPresent();
  }

  /** Lets what was due in the fault phase end. */
  void drain() {
    run.drain();
  }

  /** The first window that decides, or else the one that begins at the bound. */
  private GoodputSample await(long bound, Predicate<GoodputSample> decides) {
    GoodputSample window = windowFrom(calm);
    for (int seen = 1; !run.isOver() && !decides.test(window); seen++) {
      if (window.from() >= bound && (isStrict || seen >= LEAST_WINDOWS)) {
        break;
      }
      window = windowFrom(isStrict ? Math.min(window.to(), bound) : window.to());
    }
    return window;
  }

  private GoodputSample windowFrom(long from) {
    long to = from;
    long due = 0;
    while (!isWindow(to - from, due) && !run.isOver()) {
      due += run.dueIn(to++);
    }
    return new GoodputSample(from, to, run.settled(from, to, baseline::servesNearlyAll));
  }

  private boolean isWindow(long slots, long operations) {
    return slots >= shortest
        && slots % cycle == 0
        && operations >= (slots >= longEnough ? 1 : OPERATIONS_PER_WINDOW);
  }

  private Liveness notBack(GoodputSample last, long bound) {
    Optional<Liveness> excused = baseline.undecidedByLoad(last);
    if (excused.isPresent()) {
      return excused.get();
    }
    if (baseline.mayBeChance(last)) {
      return Baseline.undecided("that may be chance: " + baseline.counts(last));
    }
    Optional<String> overload =
        Overload.backlog(simulation)
            .or(() -> run.busierThan(Baseline.SATURATED).map(server -> server + " is saturated"));
    return new Liveness(
        Verdict.VIOLATION,
        "goodput did not come back within "
            + time(bound - calm)
            + " after the faults ended: "
            + baseline.counts(last)
            + Overload.remark(simulation, overload));
  }

  private Liveness passed(GoodputSample back) {
    String when = back.from() == calm ? "as soon as" : time(back.from() - calm) + " after";
    return new Liveness(Verdict.PASS, "goodput was back " + when + " the faults ended");
  }
}
