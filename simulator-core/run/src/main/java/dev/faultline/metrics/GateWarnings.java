package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/** The warnings of several gates about a part of the run that they did not cover. */
final class GateWarnings {
  private GateWarnings() {}

  /** Finds that client crashes removed more operations than remain. */
  static Optional<String> clientsDown(OperationStats stats) {
    long died = stats.counts().of(OperationClass.CLIENT_DIED);
    return died > stats.counts().counted()
        ? Optional.of(
            died + " more operations could not be judged, because their clients were down")
        : Optional.empty();
  }

  /** Finds a part of the load whose outcomes say nothing about the system under its faults. */
  static Optional<String> untestedLoad(Ending ending) {
    return onlyRefusals(ending).or(() -> servedOnlyInRecovery(ending, any -> true));
  }

  /**
   * Finds successes that are due only to the end of the faults, and so of the run.
   *
   * @param decidesVerdict whether the gate would fail if so many more operations were lost
   */
  static Optional<String> servedOnlyInRecovery(Ending ending, LongPredicate decidesVerdict) {
    long waiting = Traffic.of(ending).serviceLevels().succeededOnlyInRecovery();
    return waiting == 0 || !decidesVerdict.test(waiting)
        ? Optional.empty()
        : Optional.of(
            "the run ended in an outage or a growing backlog, and "
                + NumberFormats.count(waiting, "operation")
                + " succeeded only in the recovery phase; a longer run may lose them");
  }

  /** Finds a long period of only refusals, as when stock runs out. */
  static Optional<String> onlyRefusals(Ending ending) {
    return Traffic.of(ending)
        .serviceLevels()
        .onlyRefusals()
        .map(span ->
            "in "
                + ThresholdResultBuilder.span(span.from(), span.to())
                + " operations were refused and none succeeded, so nothing was tested");
  }

  /** Finds losses that are attributed to no fault, which a gate on faults does not count. */
  static Optional<String> unattributedLosses(Ending ending) {
    return FaultImpactAnalysis.of(ending)
        .flatMap(analysis -> unattributed(analysis.unattributedLosses(), analysis));
  }

  private static Optional<String> unattributed(long lost, FaultImpactAnalysis analysis) {
    if (lost == 0) {
      return Optional.empty();
    }
    String first =
        analysis.unexplained().stream()
            .findFirst()
            .map(loss -> ", first in " + ThresholdResultBuilder.span(loss.from(), loss.to()))
            .orElse("");
    return Optional.of(
        lost + " lost operations are attributed to no fault" + first + "; perhaps a late effect");
  }

  /**
   * Finds that a limit on each fault is exceeded by the faults of one incident, or with the losses
   * that are charged to none.
   *
   * @param bad the operations that count against the limit
   * @param inWords says what so many of them amount to, such as {@code lost 20 operations}
   */
  static Optional<String> limitExceededInTotal(
      Ending ending,
      ToLongFunction<FaultImpact> bad,
      LongPredicate isWithinLimit,
      LongFunction<String> inWords) {
    if (!isWithinLimit.test(0)) {
      return Optional.empty();
    }
    FaultImpactAnalysis analysis = FaultImpactAnalysis.of(ending).orElseThrow();
    long worst = 0;
    for (List<FaultImpact> incident : analysis.incidents()) {
      long total = incident.stream().mapToLong(bad).sum();
      if (!isWithinLimit.test(total)) {
        return Optional.of(
            "each fault is within the limit, but "
                + name(incident.stream().filter(impact -> bad.applyAsLong(impact) > 0).toList())
                + " together "
                + inWords.apply(total));
      }
      worst = Math.max(worst, total);
    }
    long rest = analysis.unattributedLosses();
    if (!isWithinLimit.test(worst + rest)) {
      return unattributed(rest, analysis);
    }
    long excess = analysis.unchargedExcess();
    return isWithinLimit.test(worst + excess)
        ? Optional.empty()
        : Optional.of(
            "beyond what its faults are charged with, the run lost "
                + NumberFormats.count(excess, "operation")
                + " more than without them, which is too few to tell from chance");
  }

  private static String name(List<FaultImpact> incident) {
    long first = incident.getFirst().fault().from();
    long last = incident.getLast().fault().from();
    return first == last
        ? "those at " + ThresholdResultBuilder.time(first)
        : "those that began in "
            + ThresholdResultBuilder.span(first, last)
            + ", without a recovery between them,";
  }
}
