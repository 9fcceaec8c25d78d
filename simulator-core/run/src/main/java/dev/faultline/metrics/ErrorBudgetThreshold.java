package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.metrics.ErrorBudget.Usage;
import dev.faultline.values.About;
import dev.faultline.values.NumberFormats;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A gate on the share of the {@link ErrorBudget} that each fault uses. */
@About("A limit on the share of the SLO's error budget that a fault uses; applies to each fault.")
public record ErrorBudgetThreshold(Threshold threshold) implements Gate, StatedLimit.OfThreshold {
  public static final String KEY = "errorBudget";

  private record Measured(FaultImpact impact, Usage usage) {}

  public ErrorBudgetThreshold {
    threshold.require(Threshold.Unit.SHARE);
  }

  @Override
  public String name() {
    return KEY;
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Optional<String> warning(Ending ending) {
    ErrorBudget budget = ErrorBudget.of(ending).orElseThrow();
    return GateWarnings.untestedLoad(ending)
        .or(() ->
            GateWarnings.limitExceededInTotal(
                ending,
                impact -> budget.usedBy(impact).map(Usage::operations).orElse(0L),
                bad -> threshold.admits((double) bad / budget.operations()),
                bad -> "used " + inPercent((double) bad / budget.operations()) + " of the budget"));
  }

  @Override
  public Judgement judge(Ending ending) {
    return ErrorBudget.of(ending)
        .map(budget -> judge(budget, ending))
        .orElseGet(() ->
            ThresholdResultBuilder.undecided(
                ErrorBudget.whyUnmeasured(ending).orElse("there is no slo.availability")));
  }

  private Judgement judge(ErrorBudget budget, Ending ending) {

    List<Measured> faults =
        FaultImpact.of(ending).stream()
            .flatMap(
                impact -> budget.usedBy(impact).map(usage -> new Measured(impact, usage)).stream())
            .toList();
    if (faults.isEmpty()) {
      return ThresholdResultBuilder.undecided("no fault affected an operation");
    }
    Measured worst =
        Collections.max(
            faults,
            Comparator.comparing((Measured fault) -> misses(fault.usage()))
                .thenComparing(fault -> isOpen(fault.usage()))
                .thenComparingDouble(fault -> fault.usage().share()));
    Usage usage = worst.usage();
    String words =
        FaultImpactAnalysis.name(worst.impact(), ending)
            + " used "
            + (usage.isLowerBound() ? "at least " : "")
            + inPercent(usage.share())
            + " of the error budget";
    if (isOpen(usage)) {
      return ThresholdResultBuilder.undecided(
          words + "; its errors had not stopped when the run ended or the next fault began");
    }
    return ThresholdResultBuilder.judgement(
        name(), !misses(usage), faults.size(), words, threshold.toString(), ending);
  }

  private static String inPercent(double share) {
    return NumberFormats.compact(ErrorBudget.percent(share));
  }

  /** Returns whether more errors could change the verdict. */
  private boolean isOpen(Usage usage) {
    return usage.isLowerBound() && threshold.isOpenAt(usage.share());
  }

  private boolean misses(Usage usage) {
    return !isOpen(usage) && !threshold.admits(usage.share());
  }
}
