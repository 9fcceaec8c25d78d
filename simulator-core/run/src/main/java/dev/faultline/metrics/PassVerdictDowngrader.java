package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import java.util.Optional;
import java.util.function.Supplier;

/** Downgrades a pass to undecided if the gate did not cover some part of the run. */
final class PassVerdictDowngrader {
  private PassVerdictDowngrader() {}

  /** Turns a pass into undecided after a long period of only refusals, as when stock runs out. */
  static Judgement ifOnlyRefusals(Judgement judgement, Ending ending) {
    return downgradeIf(
        judgement,
        () ->
            Traffic.of(ending)
                .serviceLevels()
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
    return Optional.of(impacts.unattributedLosses())
        .filter(lost -> lost > 0)
        .map(lost ->
            lost
                + " more operations than without faults were lost outside the impact periods"
                + impacts.unexplained().stream()
                    .findFirst()
                    .map(
                        loss -> ", first in " + ThresholdResultBuilder.span(loss.from(), loss.to()))
                    .orElse("")
                + ", perhaps a late effect of a fault");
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
