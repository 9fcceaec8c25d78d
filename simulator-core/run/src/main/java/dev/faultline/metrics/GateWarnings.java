package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  /** Finds losses that are charged to no fault, which a gate on faults does not count. */
  static Optional<String> unattributedLosses(Ending ending) {
    return FaultImpactAnalysis.of(ending)
        .filter(impacts -> impacts.unattributedLosses() > 0)
        .map(impacts ->
            impacts.unattributedLosses()
                + " more operations than without faults were lost but attributed to no fault"
                + impacts.unexplained().stream()
                    .findFirst()
                    .map(
                        loss -> ", first in " + ThresholdResultBuilder.span(loss.from(), loss.to()))
                    .orElse("")
                + ", perhaps a late effect of one");
  }

  /**
   * Finds that a limit on each fault is missed by faults that form one incident, or with the losses
   * that are charged to none.
   *
   * @param bad the operations that count against the limit
   */
  static Optional<String> limitMissedInTotal(
      Ending ending, ToLongFunction<FaultImpact> bad, LongPredicate isWithinLimit) {
    FaultImpactAnalysis analysis = FaultImpactAnalysis.of(ending).orElseThrow();
    if (!isWithinLimit.test(0)) {
      return Optional.empty();
    }
    long worst = 0;
    for (List<FaultImpact> incident : incidents(analysis.distinct())) {
      long total = incident.stream().mapToLong(bad).sum();
      if (!isWithinLimit.test(total)) {
        return Optional.of(inWords(incident) + " affected " + total + " operations in total");
      }
      worst = Math.max(worst, total);
    }
    return isWithinLimit.test(worst + analysis.unattributedLosses())
        ? Optional.empty()
        : unattributedLosses(ending);
  }

  /** Groups the faults that started at the same instant, or before service had recovered. */
  private static List<List<FaultImpact>> incidents(List<FaultImpact> impacts) {
    List<List<FaultImpact>> incidents = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= impacts.size(); next++) {
      FaultImpact last = impacts.get(next - 1);
      if (next == impacts.size()
          || (impacts.get(next).fault().from() != last.fault().from()
              && last.recover().kind() != TimeTo.Kind.CUT_SHORT)) {
        incidents.add(impacts.subList(first, next));
        first = next;
      }
    }
    return incidents;
  }

  private static String inWords(List<FaultImpact> incident) {
    long first = incident.getFirst().fault().from();
    long last = incident.getLast().fault().from();
    return first == last
        ? "the faults at " + ThresholdResultBuilder.time(first)
        : "service did not recover between the faults from "
            + ThresholdResultBuilder.time(first)
            + " to "
            + ThresholdResultBuilder.time(last)
            + ", which";
  }
}
