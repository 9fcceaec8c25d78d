package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A wait for a detection or a recovery, which a gate limits.
 *
 * @param cause names what started it, such as {@code the crash fault at 5s}
 * @param dip the one that ended a wait for the recovery from a fault
 */
record Wait(Supplier<String> cause, TimeSinceFault time, Optional<TimedDip> dip) {
  static Wait of(FaultImpact impact, TimeSinceFault time, Ending ending) {
    return new Wait(() -> FaultImpactAnalysis.name(impact, ending), time, Optional.empty());
  }

  static Wait forRecovery(FaultImpact impact, Ending ending) {
    return new Wait(
        () -> FaultImpactAnalysis.name(impact, ending),
        FaultImpactAnalysis.untilServiceIsBack(impact, ending),
        FaultImpactAnalysis.slowestDip(impact, ending));
  }

  /** Returns the waits for the end of the dips that belong to no fault, each from its own start. */
  static List<Wait> withoutFault(Ending ending) {
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    String uncaused = "which no fault caused";
    // A fault's own outage can lie within a collapse that only the baseline never leaves.
    String shared = levels.faults().isEmpty() ? uncaused : "which occurs without faults too";
    return Stream.concat(
            FaultImpactAnalysis.of(ending).stream()
                .flatMap(all -> all.unowned().stream())
                .map(dip -> of(dip, uncaused, ending.duration())),
            levels.dipsOfBaseline().stream().map(dip -> of(dip, shared, ending.duration())))
        .toList();
  }

  private static Wait of(Dip dip, String origin, long end) {
    return new Wait(
        () -> "the dip at " + ThresholdResultBuilder.time(dip.from()) + ", " + origin,
        dip.to() < end
            ? TimeSinceFault.took(dip.to() - dip.from())
            : new TimeSinceFault(TimeSinceFault.Kind.NEVER, end - dip.from()),
        Optional.empty());
  }

  /**
   * Checks the worst wait against a limit. The verdict is undecided if it was cut off before the
   * limit.
   *
   * @param what {@code detection} or {@code recovery}
   */
  static Judgement judge(ImpactThreshold gate, Stream<Wait> all, String what, Ending ending) {
    List<Wait> waits = all.filter(wait -> !wait.time.equals(TimeSinceFault.UNTOLD)).toList();
    if (waits.isEmpty()) {
      return ThresholdResultBuilder.undecided(
          "the time to " + what + " could not be measured for any fault");
    }
    Threshold limit = gate.threshold();
    Wait worst =
        Collections.max(
            waits,
            Comparator.comparing((Wait wait) -> wait.misses(limit))
                .thenComparing(wait -> wait.time.stayedOut())
                .thenComparingLong(wait -> wait.time.nanos()));
    return worst.isOpen(limit)
        ? ThresholdResultBuilder.undecided(
            worst.describe(what) + "; it was not observed for long enough to decide")
        : ThresholdResultBuilder.judgement(
            gate.name(),
            !worst.misses(limit),
            waits.size(),
            worst.describe(what) + (worst.misses(limit) ? worst.describeDip() : ""),
            limit.toString(),
            ending);
  }

  private boolean isOpen(Threshold limit) {
    return time.stayedOut() && limit.isOpenAt((double) time.nanos());
  }

  private boolean misses(Threshold limit) {
    return !isOpen(limit) && !limit.admits((double) time.nanos());
  }

  private String describe(String what) {
    return time.equals(TimeSinceFault.NO_DIP)
        ? cause.get() + ": no dip"
        : cause.get()
            + ": "
            + (time.stayedOut() ? "no " + what + " within " : what + " after ")
            + ThresholdResultBuilder.time(time.nanos());
  }

  private String describeDip() {
    return dip.map(last ->
            " (from "
                + ThresholdResultBuilder.time(last.timedFrom())
                + " to the end of the dip in "
                + ThresholdResultBuilder.span(last.from(), last.to())
                + ")")
        .orElse("");
  }
}
