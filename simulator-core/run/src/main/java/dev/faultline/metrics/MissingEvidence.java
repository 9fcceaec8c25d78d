package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultRule;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Finds what a run did not observe, although the verdict of several gates depends on it. Each
 * reason ends with the setting that decides it.
 */
final class MissingEvidence {
  private MissingEvidence() {}

  /** Finds a fault that met only refusals, as when stock has run out. */
  static Optional<String> faultAmidRefusals(Ending ending) {
    return ClientStatistics.of(ending)
        .serviceLevels()
        .onlyRefusals()
        .flatMap(span ->
            FaultImpact.of(ending).stream()
                .filter(impact ->
                    span.from() <= impact.fault().from() && impact.fault().from() < span.to())
                .findFirst()
                .map(impact ->
                    "operations were refused and none succeeded in "
                        + ThresholdResultBuilder.span(span.from(), span.to())
                        + ", so "
                        + impact.describe()
                        + " was not tested; give it an earlier 'at'"));
  }

  /**
   * Finds successes of a period that are due only to the end of the faults and of the load.
   *
   * @param kind the only kind of operation that counts
   * @param decidesVerdict whether the gate would fail if so many more operations had no response
   */
  static Optional<String> servedOnlyInRecovery(
      Ending ending, Span span, Optional<String> kind, LongPredicate decidesVerdict) {
    long waiting = ClientStatistics.of(ending).serviceLevels().succeededOnlyInRecovery(span, kind);
    return waiting == 0 || !decidesVerdict.test(waiting) || endsInUsualDip(ending)
        ? Optional.empty()
        : Optional.of(
            "the run ended in an outage or a growing backlog, and "
                + NumberFormats.count(waiting, "operation")
                + " succeeded only in the recovery phase; raise duration");
  }

  /**
   * Says so if the worst incident would miss an upper limit with the losses that significantly
   * exceed the baseline's, and that no fault is charged with.
   *
   * @param isMissedWith whether it would with so many further losses
   */
  static Optional<String> unattributedLosses(Ending ending, LongPredicate isMissedWith) {
    return FaultImpactAnalysis.of(ending)
        .map(FaultImpactAnalysis::unattributedLosses)
        .filter(lost -> lost > 0 && isMissedWith.test(lost))
        .map(lost ->
            lost
                + " more lost operations are attributed to no fault, perhaps a late effect; use the gate outcomes, which counts all losses");
  }

  /**
   * Returns whether the run ends in the dip of a repeated fault, which has so far lasted at most
   * twice as long as an earlier one of that rule. Some seeds do that, however long the run is.
   */
  static boolean endsInUsualDip(Ending ending) {
    List<FaultImpact> all = FaultImpact.of(ending);
    List<FaultImpact> unfinished =
        all.stream()
            .filter(impact -> impact.recover().kind() == TimeSinceFault.Kind.NEVER)
            .toList();
    return !unfinished.isEmpty()
        && unfinished.stream()
            .allMatch(last ->
                all.stream()
                    .filter(other -> ruleOf(other).equals(ruleOf(last)))
                    .flatMap(other -> other.recover().measured().stream())
                    .anyMatch(nanos -> last.recover().nanos() <= 2 * nanos));
  }

  private static String ruleOf(FaultImpact impact) {
    return FaultRule.idOf(impact.fault().id());
  }
}
