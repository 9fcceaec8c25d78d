package dev.faultline.simulation;

import dev.faultline.check.Verdict;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Cohorts.Cohort;
import dev.faultline.workload.WorkloadSettings;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the goodput after the faults with that of the same seed without faults. */
final class Baseline {
  /** Of what succeeds without faults, so much has to succeed again. */
  private static final double BACK = 0.95;

  /** A shortfall of fewer standard deviations may be chance. */
  private static final int DEVIATIONS = 4;

  /** A server that is busier than this without faults has no time to catch up. */
  static final double SATURATED = 0.93;

  private final Simulation simulation;
  private final WorkloadSettings load;
  private final Set<NodeId> clients;
  private final long interval;
  private final boolean isStrict;

  /** The same seed without faults; run only when it is needed. */
  private @Nullable Aftermath faultFree;

  /**
   * @param clients those whose load goes on
   * @param interval slots between two samples of the backlog
   * @param isStrict has the user demanded the bound? Then a busy server is no excuse
   */
  Baseline(Simulation simulation, Set<NodeId> clients, long interval, boolean isStrict) {
    this.simulation = simulation;
    this.load = simulation.settings().workload().orElseThrow();
    this.clients = clients;
    this.interval = interval;
    this.isStrict = isStrict;
  }

  /** A closed loop asks less of a slow system, so there a share says nothing. */
  boolean servesNearlyAll(Cohort cohort) {
    return !load.isClosedLoop()
        && cohort.succeeded() > 0
        && cohort.succeeded() >= BACK * cohort.due();
  }

  /**
   * A system that sheds load, or has a lossy network, is not to blame for doing so after faults.
   */
  boolean isBack(GoodputSample window) {
    long succeeded = window.cohort().succeeded();
    return servesNearlyAll(window.cohort())
        || (succeeded > 0 && succeeded >= BACK * withoutFaults(window).succeeded());
  }

  Cohort withoutFaults(GoodputSample window) {
    return faultFree().settled(window.from(), window.to(), cohort -> false);
  }

  /** The run without faults, from the end of its fault phase. */
  Aftermath faultFree() {
    if (faultFree == null) {
      Simulation fresh = simulation.withoutFaults();
      fresh.runFaultPhase();
      faultFree = new Aftermath(fresh, clients, interval);
    }
    return faultFree;
  }

  /** The verdict where the load is too much without faults too. */
  Optional<Liveness> undecidedByLoad(GoodputSample last) {
    if (withoutFaults(last).succeeded() == 0) {
      return Optional.of(undecided("without faults nothing succeeds by then either"));
    }
    return faultFree()
        .busierThan(SATURATED)
        .filter(server -> !isStrict && !load.isClosedLoop())
        .map(server ->
            undecided(server + " is so busy without faults that it has no time to catch up"));
  }

  boolean mayBeChance(GoodputSample last) {
    long succeeded = last.cohort().succeeded();
    long usual = withoutFaults(last).succeeded();
    return usual - succeeded < DEVIATIONS * deviation(succeeded + usual, last.cohort().due());
  }

  String counts(GoodputSample last) {
    return "in "
        + GoodputSample.time(last.to() - last.from())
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

  static Liveness undecided(String why) {
    return new Liveness(Verdict.UNDECIDED, "goodput is not back, but " + why);
  }
}
