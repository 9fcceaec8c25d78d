package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Downgrades a pass to undecided if the gate did not cover some part of the run. */
final class PassVerdictDowngrader {
  private PassVerdictDowngrader() {}

  /** Turns a pass into undecided after a long period of only refusals, as when stock runs out. */
  static Judgement ifOnlyRefusals(Judgement judgement, Ending ending) {
    return downgradeIf(
        judgement,
        () ->
            Traffic.of(ending)
                .disruptions()
                .onlyRefusals()
                .map(span ->
                    "in "
                        + ThresholdResultBuilder.span(span.from(), span.to())
                        + " operations were refused and none succeeded, so nothing was tested"));
  }

  /**
   * Turns the pass of a per-fault gate into undecided if operations were lost outside all impact
   * periods, or if {@link #ifOnlyRefusals} applies.
   */
  static Judgement ifUnattributedLosses(
      Judgement judgement, Optional<FaultImpactAnalysis> analysis, Ending ending) {
    return downgradeIf(
        ifOnlyRefusals(judgement, ending),
        () -> analysis.flatMap(PassVerdictDowngrader::unattributedLosses));
  }

  private static Optional<String> unattributedLosses(FaultImpactAnalysis impacts) {
    return impacts.unexplained().stream()
        .findFirst()
        .map(loss ->
            loss.lost()
                + " operations were lost in "
                + ThresholdResultBuilder.span(loss.from(), loss.to())
                + ", perhaps a late effect of a fault")
        .or(() -> lossesOutsidePeriods(impacts));
  }

  private static Optional<String> lossesOutsidePeriods(FaultImpactAnalysis impacts) {
    long lost = impacts.lossesOutsidePeriods();
    String why =
        impacts.hidesDips()
            ? " cannot be distinguished from a peak of losses before the faults; start the faults later, when the system has settled"
            : " exceed the losses before the faults, and may be a lasting effect of a fault";
    return lost < UnexplainedLoss.MIN_LOST
        ? Optional.empty()
        : Optional.of(lost + " operations that were lost later" + why);
  }

  /** Makes any result but a violation undecided if it is unknown whether a fault caused a dip. */
  static Judgement ifDipsMasked(Judgement judgement, Stream<FaultImpact> impacts) {
    return impacts
        .filter(impact -> impact.mayHideDip() && judgement.verdict() != Verdict.VIOLATION)
        .findFirst()
        .map(impact ->
            ThresholdResultBuilder.undecided(
                impact.inWords()
                    + ": its "
                    + impact.lost()
                    + " lost operations cannot be distinguished from a peak of losses before the faults;"
                    + " start the faults later, when the system has settled"))
        .orElse(judgement);
  }

  static Judgement downgradeIf(Judgement judgement, Supplier<Optional<String>> caveat) {
    return judgement.verdict() != Verdict.PASS
        ? judgement
        : caveat
            .get()
            .map(why ->
                ThresholdResultBuilder.undecided(judgement.why().orElseThrow() + ", but " + why))
            .orElse(judgement);
  }
}
