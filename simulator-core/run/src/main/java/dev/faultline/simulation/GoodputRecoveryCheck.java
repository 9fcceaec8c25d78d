package dev.faultline.simulation;

import static dev.faultline.simulation.GoodputSample.slots;
import static dev.faultline.simulation.GoodputSample.time;

import dev.faultline.check.Verdict;
import dev.faultline.check.ViolationMessage;
import dev.faultline.fault.FaultSpan;
import dev.faultline.values.NodeId;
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
 * Checks recovery under load: clients continue after the faults, and about as many operations must
 * succeed as without faults. Probes would miss a self-sustaining overload, which ends with the
 * load.
 *
 * <p>An operation counts at its scheduled time, so operations that the faults left open do not
 * count against the recovery.
 */
final class GoodputRecoveryCheck {
  /**
   * The number of operations in one measurement window. With so many, 95 % cannot succeed by chance
   * while one server in ten is down.
   */
  private static final int OPERATIONS_PER_WINDOW = 1000;

  /** The goodput windows to measure before reporting a violation, unless the user set the limit. */
  private static final int MIN_WINDOWS = 10;

  /** Multiplies a backlog's drain time; a nearly saturated server needs 14 times that or more. */
  private static final int BACKLOG_FACTOR = 25;

  private final Simulation simulation;
  private final WorkloadSettings load;
  private final boolean isStrict;
  private final Set<NodeId> clients;
  private final PostFaultLoad run;
  private final FaultFreeBaseline baseline;
  private final OverloadCollapseDetector collapse;

  /** The time slot at which the time limit for recovery starts to run. */
  private final long boundStart;

  /** The period of a bursty load in time slots, or 1; a goodput window covers whole periods. */
  private final long burstPeriod;

  /** The minimum length of a goodput window in time slots, whatever the operation rate. */
  private final long minSlots;

  /** The length in time slots at which a goodput window is complete even with few operations. */
  private final long sufficientSlots;

  /** Creates the check and resumes the clients' load after the fault phase. */
  GoodputRecoveryCheck(Simulation simulation, Recovery recovery) {
    this.simulation = simulation;
    this.load = simulation.settings().workload().orElseThrow();
    this.isStrict = recovery.proof() == Recovery.Proof.GOODPUT;
    this.clients = Objects.requireNonNull(simulation.workload()).clientsUp();
    this.boundStart = slots(isStrict ? lastFaultEnded(simulation) : simulation.engine().now());
    this.burstPeriod =
        load.arrivals().orElse(null) instanceof Arrivals.Bursts(Duration on, Duration off)
            ? slots(on.plus(off).toNanos())
            : 1;
    long interval = OverloadCollapseDetector.interval(simulation, burstPeriod);
    this.run = new PostFaultLoad(simulation, clients, interval);
    this.baseline = new FaultFreeBaseline(simulation, clients, interval, isStrict);
    this.collapse = new OverloadCollapseDetector(simulation, run, baseline, interval);
    this.minSlots =
        Math.min(slots(recovery.bound().toNanos()) / MIN_WINDOWS, slots(simulation.engine().now()));
    this.sufficientSlots = slots(Math.max(simulation.engine().now(), recovery.bound().toNanos()));
  }

  /**
   * Makes the ledger count operations per time slot from the start of the run, if the system uses
   * {@link Recovery.Proof#GOODPUT}. Its time limit runs from the end of the last fault, which may
   * be long before the end of the fault phase.
   */
  static void prepare(Deployment<?> system, Ledger ledger) {
    // A contract violation is reported when the recovery phase repeats this call.
    Recovery recovery =
        new ContractViolations()
            .call(system, "recovery", () -> system.recovery(), GuardedDeployment.FALLBACK_RECOVERY);
    if (recovery.proof() == Recovery.Proof.GOODPUT) {
      ledger.follow(0);
    }
  }

  private static long lastFaultEnded(Simulation simulation) {
    return simulation.faults().spans().stream().mapToLong(FaultSpan::to).max().orElse(0);
  }

  /**
   * Runs until goodput has recovered or the time limit has passed. The result is meaningless if the
   * run was stopped meanwhile.
   *
   * @param boundNanos the time limit, not counting the servers' backlog
   * @param backlog the nanoseconds that the busiest server needs to drain its backlog; called after
   *     the messages that faults delayed have arrived
   */
  LivenessResult check(long boundNanos, LongSupplier backlog) {
    if (clients.isEmpty()) {
      return FaultFreeBaseline.undecided("no client is running, so goodput cannot be checked");
    }
    long bound = boundStart + slots(boundNanos);
    collapse.watch(bound);
    GoodputSample last =
        await(bound, window -> load.isClosedLoop() || baseline.servesNearlyAll(window.cohort()));
    if (!hasCollapsed() && !baseline.servesNearlyAll(last.cohort())) {
      last = await(bound, baseline::hasRecovered);
    }
    if (!hasCollapsed() && !isStrict && !baseline.hasRecovered(last)) {
      bound = Math.max(bound, run.slot()) + BACKLOG_FACTOR * slots(backlog.getAsLong());
      long seen = last.from();
      last =
          await(
              bound,
              window ->
                  baseline.hasRecovered(window)
                      || (window.from() >= seen
                          && baseline.withoutFaults(window).succeeded() == 0));
    }
    if (hasCollapsed()) {
      return collapse.verdict().orElseThrow();
    }
    return baseline.hasRecovered(last) ? passed(last) : notRecovered(last, bound);
  }

  /** Returns whether the run was ended early because its backlog kept growing. */
  boolean hasCollapsed() {
    return collapse.verdict().isPresent();
  }

  /** Runs until the operations scheduled in the fault phase have ended. */
  void drain() {
    PostFaultLoad.drain(simulation, Long.MAX_VALUE);
  }

  /** Returns the first goodput window that matches the predicate, else the one at {@code bound}. */
  private GoodputSample await(long bound, Predicate<GoodputSample> decides) {
    GoodputSample window = windowFrom(boundStart);
    for (int seen = 1; !run.isOver() && !decides.test(window); seen++) {
      if (window.from() >= bound && (isStrict || seen >= MIN_WINDOWS)) {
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
      due += run.scheduledIn(to++);
    }
    return new GoodputSample(from, to, run.finalCounts(from, to, baseline::servesNearlyAll));
  }

  private boolean isWindow(long slots, long operations) {
    return slots >= minSlots
        && slots % burstPeriod == 0
        && operations >= (slots >= sufficientSlots ? 1 : OPERATIONS_PER_WINDOW);
  }

  private LivenessResult notRecovered(GoodputSample last, long bound) {
    Optional<LivenessResult> excused = baseline.undecidedByLoad(last);
    if (excused.isPresent()) {
      return excused.get();
    }
    if (baseline.mayBeNoise(last)) {
      return FaultFreeBaseline.undecided(
          "the shortfall may be random noise: " + baseline.counts(last));
    }
    Optional<String> overload =
        OverloadDiagnosis.backlog(simulation)
            .or(() ->
                run.busierThan(FaultFreeBaseline.SATURATED)
                    .map(server -> server + " is saturated"));
    ViolationMessage message =
        ViolationMessage.of(
            "goodput did not come back within %s after the faults ended: %s",
            time(bound - boundStart), baseline.counts(last));
    return LivenessResult.violated(
        OverloadDiagnosis.addTo(message, simulation, overload), Optional.empty());
  }

  private LivenessResult passed(GoodputSample back) {
    String when =
        back.from() == boundStart ? "as soon as" : time(back.from() - boundStart) + " after";
    return new LivenessResult(Verdict.PASS, "goodput was back " + when + " the faults ended");
  }
}
