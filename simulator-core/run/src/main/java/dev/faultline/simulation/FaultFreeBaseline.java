package dev.faultline.simulation;

import dev.faultline.check.Verdict;
import dev.faultline.values.NodeId;
import dev.faultline.workload.ScheduledOperationCounts.Cohort;
import dev.faultline.workload.WorkloadSettings;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the goodput after the faults with that of the same seed without faults. */
final class FaultFreeBaseline {
  /** Goodput has recovered when it reaches this share of the fault-free goodput. */
  private static final double RECOVERED_SHARE = 0.95;

  /** The number of standard deviations from which a goodput shortfall counts as more than noise. */
  private static final int DEVIATIONS = 4;

  /** The utilisation above which a fault-free server has no time to catch up after a fault. */
  static final double SATURATED = 0.93;

  private final Simulation simulation;
  private final WorkloadSettings load;
  private final Set<NodeId> clients;
  private final long interval;
  private final boolean isStrict;

  /** The run with the same seed and no faults; it is started lazily. */
  private @Nullable PostFaultLoad faultFree;

  /**
   * Creates the baseline for the clients whose load continues after the faults.
   *
   * @param interval the time slots between two samples of the backlog
   * @param isStrict whether the user set the recovery time limit, which saturation then does not
   *     lift
   */
  FaultFreeBaseline(Simulation simulation, Set<NodeId> clients, long interval, boolean isStrict) {
    this.simulation = simulation;
    this.load = simulation.settings().workload().orElseThrow();
    this.clients = clients;
    this.interval = interval;
    this.isStrict = isStrict;
  }

  /**
   * Returns whether at least 95 % of these operations succeeded. It is always false for a closed
   * loop, which sends less to a slow system and so hides losses.
   */
  boolean servesNearlyAll(Cohort cohort) {
    return !load.isClosedLoop()
        && cohort.succeeded() > 0
        && cohort.succeeded() >= RECOVERED_SHARE * cohort.due();
  }

  /** Returns whether goodput has recovered; losses that also occur without faults are ignored. */
  boolean hasRecovered(GoodputSample window) {
    long succeeded = window.cohort().succeeded();
    return servesNearlyAll(window.cohort())
        || (succeeded > 0 && succeeded >= RECOVERED_SHARE * withoutFaults(window).succeeded());
  }

  Cohort withoutFaults(GoodputSample window) {
    return faultFree().finalCounts(window.from(), window.to(), cohort -> false);
  }

  /** Returns the fault-free run, advanced at least to the end of its fault phase. */
  PostFaultLoad faultFree() {
    if (faultFree == null) {
      Simulation fresh = simulation.faultFree().start();
      fresh.runFaultPhase();
      faultFree = new PostFaultLoad(fresh, clients, interval);
    }
    return faultFree;
  }

  /** Returns an undecided verdict if the load is too high even without faults. */
  Optional<LivenessResult> undecidedByLoad(GoodputSample last) {
    if (withoutFaults(last).succeeded() == 0) {
      return Optional.of(
          undecided("no operation succeeds by that time even in a run without faults"));
    }
    return faultFree()
        .busierThan(SATURATED)
        .filter(server -> !isStrict && !load.isClosedLoop())
        .map(server ->
            undecided(
                server
                    + " is saturated even without faults, so it has no spare capacity to work off a backlog"));
  }

  boolean mayBeNoise(GoodputSample last) {
    long succeeded = last.cohort().succeeded();
    long usual = withoutFaults(last).succeeded();
    return usual - succeeded < DEVIATIONS * deviation(succeeded + usual, last.cohort().due());
  }

  String counts(GoodputSample last) {
    return last.cohort().succeeded()
        + " operations succeeded in the last "
        + GoodputSample.time(last.to() - last.from())
        + " measured, against "
        + withoutFaults(last).succeeded()
        + " without faults";
  }

  /**
   * Returns the standard deviation of the difference of two success counts, which are binomial in
   * an open loop and Poisson in a closed one.
   */
  private double deviation(long succeededInBoth, long due) {
    double failing = load.isClosedLoop() ? 1 : 1 - succeededInBoth / (2.0 * due);
    return StrictMath.sqrt(succeededInBoth * failing);
  }

  static LivenessResult undecided(String why) {
    return new LivenessResult(Verdict.UNDECIDED, "goodput has not recovered, but " + why);
  }
}
