package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.ErrorBudget.Usage;
import dev.faultline.values.About;
import dev.faultline.values.NumberFormats;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/** A gate on the share of the {@link ErrorBudget} that each {@link Incident} uses. */
@About(
    "A limit on the share of the SLO's error budget that a fault uses, or faults without a recovery between them.")
public record ErrorBudgetThreshold(Threshold threshold)
    implements Gate, StatedLimit.OfThreshold, LossSensitiveGate {
  public static final String KEY = "errorBudget";

  private record Measured(Incident incident, Usage usage) {}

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
  public Judgement judge(Ending ending) {
    return ErrorBudget.of(ending)
        .map(budget -> judge(budget, ending))
        .orElseGet(() ->
            ThresholdResultBuilder.undecided(
                ErrorBudget.whyUnmeasured(ending).orElse("there is no slo.availability")));
  }

  private Judgement judge(ErrorBudget budget, Ending ending) {
    List<Measured> faults =
        Incident.of(ending).stream()
            .map(incident -> new Measured(incident, budget.usedBy(incident)))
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
        worst.incident().name()
            + " used "
            + (usage.isLowerBound() ? "at least " : "")
            + inPercent(usage.share())
            + " of the error budget";
    if (isOpen(usage)) {
      return ThresholdResultBuilder.undecided(
          words + "; its errors had not stopped when the run ended or the next fault began");
    }
    LongPredicate isMissedWith = lost -> isExceededBy(usage.operations() + lost, budget);
    return ThresholdResultBuilder.undecidedIf(
        ThresholdResultBuilder.judgement(
            name(), !misses(usage), budget.faults(), words, threshold.toString(), ending),
        () ->
            MissingEvidence.unattributedLosses(ending, isMissedWith)
                .or(() -> MissingEvidence.faultAmidRefusals(ending)));
  }

  @Override
  public boolean missesLimitWith(UnseenLoss loss, Ending ending) {
    ErrorBudget budget = ErrorBudget.of(ending).orElseThrow();
    NavigableSet<Long> starts = new TreeSet<>(List.of(Long.MAX_VALUE));
    List<Incident> incidents = Incident.all(ending).toList();
    incidents.stream()
        .filter(each -> each.faults().getFirst().fault().hasActed())
        .forEach(each -> starts.add(each.span().from()));
    return incidents.stream()
        .anyMatch(each -> {
          long from = each.span().from();
          long heldUp = heldUp(loss, from, Objects.requireNonNull(starts.higher(from)), ending);
          return isExceededBy(
              budget.usedBy(each).operations() + each.discarded(loss) + heldUp, budget);
        });
  }

  /** Counts the work that waited in a period, in which one fault can cause many outages. */
  private static long heldUp(UnseenLoss loss, long from, long to, Ending ending) {
    if (!loss.discardedAt().isEmpty()) {
      return 0;
    }
    double share = loss.extent().shareBetween(from, to);
    long measured = ending.readings().period().overlap(from, Math.min(to, ending.duration()));
    return successesIn(Math.max(loss.outageNanos(), Math.round(share * (double) measured)), ending);
  }

  /** Estimates the successes in so much time from their mean rate. */
  private static long successesIn(long nanos, Ending ending) {
    long measured = ending.readings().period().overlap(0, ending.duration());
    long successes = ClientStatistics.of(ending).measured().counts().of(OperationClass.SUCCEEDED);
    return Math.round((double) successes * Math.min(1, (double) nanos / (double) measured));
  }

  private boolean isExceededBy(long badOperations, ErrorBudget budget) {
    return threshold.admits(0) && !threshold.admits((double) badOperations / budget.operations());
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
