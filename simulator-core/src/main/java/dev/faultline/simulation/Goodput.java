package dev.faultline.simulation;

import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.Cohorts;
import dev.faultline.workload.Cohorts.Cohort;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Recovery under load: the faults are over, clients go on, and about as many of their operations
 * have to succeed as without faults. Probes would not do: an overload that feeds on itself ends
 * when the load does.
 *
 * <p>An operation counts where it was due, so what the faults left open is not held against the
 * time after them.
 */
final class Goodput {
  /** Of what succeeds without faults, so much has to succeed again. */
  private static final double BACK = 0.95;

  /** Of so many operations, 95 % do not succeed by luck where one server of ten is dead. */
  private static final int OPERATIONS_PER_STRETCH = 1000;

  /** Unless the bound is strict, no system is blamed after fewer. */
  private static final int LEAST_STRETCHES = 10;

  /** A shortfall of fewer standard deviations may be chance. */
  private static final int DEVIATIONS = 4;

  /** A server that is busier than this without faults has no time to catch up. */
  private static final double SATURATED = 0.93;

  /**
   * One that is just so busy takes 14 times as long to get rid of a backlog; with bad luck longer.
   */
  private static final int BACKLOG_FACTOR = 25;

  /** The backlog is sampled so many times in the length of the fault phase. */
  private static final int SAMPLES = 4;

  /** It is sampled no more often than every so many slots: a shorter trend means nothing. */
  private static final int LEAST_INTERVAL = 25;

  private final Simulation simulation;
  private final WorkloadSettings load;
  private final boolean isStrict;
  private final Set<NodeId> clients;
  private final Aftermath run;

  /** The slot from which the bound counts. */
  private final long calm;

  /** The length of a stretch is a multiple of this, so that it has whole bursts; slots. */
  private final long cycle;

  /** However many operations come, a stretch has so many slots. */
  private final long shortest;

  /** Where operations are rare, a stretch has those that come in so many slots. */
  private final long longEnough;

  /** The length of the fault phase; slots. */
  private final long phase;

  /** Between two samples of the backlog: whole bursts; slots. */
  private final long interval;

  /** The verdict on a run that was ended because its backlog only grows. */
  private Optional<Liveness> collapse = Optional.empty();

  /** The same seed without faults; run only when it is needed. */
  private @Nullable Aftermath twin;

  /** The operations that were due from one slot to another. */
  private record Stretch(long from, long to, Cohort cohort) {}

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
    this.phase = simulation.settings().duration().toNanos() / Cohorts.SLOT_NANOS;
    this.interval = Math.max(Math.ceilDiv(LEAST_INTERVAL, cycle), phase / SAMPLES / cycle) * cycle;
    this.run = new Aftermath(simulation, clients, interval);
    this.shortest =
        Math.min(
            slots(recovery.bound().toNanos()) / LEAST_STRETCHES, slots(simulation.engine().now()));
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
      return undecided("no client is up");
    }
    long bound = calm + slots(boundNanos);
    if (simulation.settings().semantics().isAtLeast(Semantics.V2)) {
      run.endWhen(() -> {
        collapse = findCollapse(bound);
        return collapse.isPresent();
      });
    }
    return awaitGoodput(bound, backlog);
  }

  private Liveness awaitGoodput(long promised, LongSupplier backlog) {
    long bound = promised;
    Stretch last = await(bound, stretch -> load.isClosedLoop() || isPlainlyBack(stretch.cohort()));
    if (!hasCollapsed() && !isPlainlyBack(last.cohort())) {
      last = await(bound, this::isBack);
    }
    if (!hasCollapsed() && !isStrict && !isBack(last)) {
      bound = Math.max(bound, run.slot()) + BACKLOG_FACTOR * slots(backlog.getAsLong());
      long seen = last.from();
      last =
          await(
              bound,
              stretch ->
                  isBack(stretch)
                      || (stretch.from() >= seen && withoutFaults(stretch).succeeded() == 0));
    }
    if (collapse.isPresent()) {
      return collapse.get();
    }
    return isBack(last) ? passed(last) : notBack(last, bound);
  }

  /** Was the run ended early because its backlog only grows? */
  boolean hasCollapsed() {
    return collapse.isPresent();
  }

  /**
   * Waiting for a backlog that only grows costs time and memory without end. The first verdict is
   * given as late as one fault-phase length allows, so that what the faults left can subside.
   *
   * @param promised the slot until which servers may still be ejected or cold
   */
  private Optional<Liveness> findCollapse(long promised) {
    int now = run.samples() - 1;
    if (now < 2 || (now + 1) * interval <= phase || !onlyGrows(now)) {
      return Optional.empty();
    }
    Backlog first = run.sample(now - 2);
    Backlog last = run.sample(now);
    // What was due in the earlier interval has had the later one to succeed.
    long middle = run.sample(now - 1).slot();
    Stretch stretch = new Stretch(first.slot(), middle, run.soFar(first.slot(), middle));
    if (isBack(stretch)) {
      return Optional.empty();
    }
    if (first.slot() < promised && mayGainCapacity(now)) {
      return Optional.empty();
    }
    if (twin().sample(now).hasGrownSince(twin().sample(now - 2))) {
      return Optional.of(undecided("the system is overloaded without faults too"));
    }
    if (mayBeChance(stretch)) {
      return Optional.empty();
    }
    String growth =
        "its backlog only grows, from "
            + run.sample(0).waiting()
            + " to "
            + last.waiting()
            + " requests in the "
            + time(now * interval)
            + " after the fault phase";
    return Optional.of(
        excuse(stretch)
            .orElseGet(() ->
                new Liveness(
                    Verdict.VIOLATION,
                    "goodput did not come back"
                        + Overload.remark(simulation, Optional.of(growth))
                        + "; "
                        + counts(stretch))));
  }

  /**
   * Are servers still warming up? Or does one serve less than it does without faults, and would all
   * together keep up with what arrives?
   */
  private boolean mayGainCapacity(int now) {
    Backlog first = run.sample(now - 2);
    Backlog last = run.sample(now);
    Backlog usualFirst = twin().sample(now - 2);
    Backlog usualLast = twin().sample(now);
    return last.hasSpedUp(run.sample(0), run.sample(now / 2))
        || (last.servedLessThan(first, usualLast, usualFirst)
            && (double) last.arrivedSince(first) < usualLast.capacitySince(usualFirst));
  }

  /** Did the backlog grow in each of the last two intervals, to more than at any sample before? */
  private boolean onlyGrows(int now) {
    Backlog last = run.sample(now);
    return last.hasGrownSince(run.sample(now - 2))
        && run.sample(now - 1).waiting() > run.sample(now - 2).waiting()
        && IntStream.range(0, now).allMatch(each -> run.sample(each).waiting() < last.waiting());
  }

  /** Lets what was due in the fault phase end. */
  void drain() {
    run.drain();
  }

  /** The first stretch that decides, or else the one that begins at the bound. */
  private Stretch await(long bound, Predicate<Stretch> decides) {
    Stretch stretch = stretchFrom(calm);
    for (int seen = 1; !run.isOver() && !decides.test(stretch); seen++) {
      if (stretch.from() >= bound && (isStrict || seen >= LEAST_STRETCHES)) {
        break;
      }
      stretch = stretchFrom(isStrict ? Math.min(stretch.to(), bound) : stretch.to());
    }
    return stretch;
  }

  private Stretch stretchFrom(long from) {
    long to = from;
    long due = 0;
    while (!isStretch(to - from, due) && !run.isOver()) {
      due += run.dueIn(to++);
    }
    return new Stretch(from, to, run.settled(from, to, this::isPlainlyBack));
  }

  private boolean isStretch(long slots, long operations) {
    return slots >= shortest
        && slots % cycle == 0
        && operations >= (slots >= longEnough ? 1 : OPERATIONS_PER_STRETCH);
  }

  /** A closed loop asks less of a slow system, so there a share says nothing. */
  private boolean isPlainlyBack(Cohort cohort) {
    return !load.isClosedLoop()
        && cohort.succeeded() > 0
        && cohort.succeeded() >= BACK * cohort.due();
  }

  /**
   * A system that sheds load, or has a lossy network, is not to blame for doing so after faults.
   */
  private boolean isBack(Stretch stretch) {
    long succeeded = stretch.cohort().succeeded();
    return isPlainlyBack(stretch.cohort())
        || (succeeded > 0 && succeeded >= BACK * withoutFaults(stretch).succeeded());
  }

  private Cohort withoutFaults(Stretch stretch) {
    return twin().settled(stretch.from(), stretch.to(), cohort -> false);
  }

  private Aftermath twin() {
    if (twin == null) {
      Simulation unharmed = simulation.withoutFaults();
      unharmed.runFaultPhase();
      twin = new Aftermath(unharmed, clients, interval);
    }
    return twin;
  }

  private Liveness notBack(Stretch last, long bound) {
    Optional<Liveness> excused = excuse(last);
    if (excused.isPresent()) {
      return excused.get();
    }
    if (mayBeChance(last)) {
      return undecided("that may be chance: " + counts(last));
    }
    Optional<String> overload =
        Overload.backlog(simulation)
            .or(() -> run.busierThan(SATURATED).map(server -> server + " is saturated"));
    return new Liveness(
        Verdict.VIOLATION,
        "goodput did not come back within "
            + time(bound - calm)
            + " after the faults ended: "
            + counts(last)
            + Overload.remark(simulation, overload));
  }

  /** The verdict where the load is too much without faults too. */
  private Optional<Liveness> excuse(Stretch last) {
    if (withoutFaults(last).succeeded() == 0) {
      return Optional.of(undecided("without faults nothing succeeds by then either"));
    }
    return twin()
        .busierThan(SATURATED)
        .filter(server -> !isStrict && !load.isClosedLoop())
        .map(server ->
            undecided(server + " is so busy without faults that it has no time to catch up"));
  }

  private boolean mayBeChance(Stretch last) {
    long succeeded = last.cohort().succeeded();
    long usual = withoutFaults(last).succeeded();
    return usual - succeeded < DEVIATIONS * deviation(succeeded + usual, last.cohort().due());
  }

  private String counts(Stretch last) {
    return "in "
        + time(last.to() - last.from())
        + " then, "
        + last.cohort().succeeded()
        + " operations succeed, and "
        + withoutFaults(last).succeeded()
        + " without faults";
  }

  /**
   * Of the difference of two counts of successes: binomial ones, or Poisson ones in a closed loop.
   */
  private double deviation(long succeededInBoth, long due) {
    double failing = load.isClosedLoop() ? 1 : 1 - succeededInBoth / (2.0 * due);
    return StrictMath.sqrt(succeededInBoth * failing);
  }

  private Liveness passed(Stretch back) {
    String when = back.from() == calm ? "as soon as" : time(back.from() - calm) + " after";
    return new Liveness(Verdict.PASS, "goodput was back " + when + " the faults ended");
  }

  private static Liveness undecided(String why) {
    return new Liveness(Verdict.UNDECIDED, "goodput is not back, but " + why);
  }

  private static long slots(long nanos) {
    return Math.ceilDiv(nanos, Cohorts.SLOT_NANOS);
  }

  private static String time(long slots) {
    return Durations.format(slots * Cohorts.SLOT_NANOS);
  }
}
