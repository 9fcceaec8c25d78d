package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.consistency.Staleness;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import java.util.Locale;
import java.util.Optional;

/**
 * A gate on {@link Staleness}.
 *
 * @param meter empty in a scenario; {@link #of} sets it for a run
 */
@About("A limit on the age of stale reads, or on their share of all reads.")
public record StalenessThreshold(
    Statistic statistic, Threshold threshold, Optional<RunStaleness> meter) implements Validation {
  /** A quantile of the age of stale reads, or their share. */
  public enum Statistic {
    P50,
    P99,
    MAX,
    SHARE;

    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the gate for the histories of a service. */
  public StalenessThreshold of(Service service) {
    return new StalenessThreshold(statistic, threshold, Optional.of(new RunStaleness(service)));
  }

  @Override
  public String name() {
    return "staleness." + statistic.key();
  }

  @Override
  public Judgement judge(Ending ending) {
    return meter
        .flatMap(used ->
            used.measure(ending.history(), ending.readings().period().from(), ending.duration()))
        .filter(staleness -> staleness.reads() > 0)
        .map(staleness -> judge(staleness, ending))
        .orElseGet(() ->
            ThresholdResults.undecided(
                "no read was measured" + ThresholdResults.afterWarmUp(ending)));
  }

  private Judgement judge(Staleness staleness, Ending ending) {
    double value =
        switch (statistic) {
          case P50 -> (double) staleness.ageNanos().p50();
          case P99 -> (double) staleness.ageNanos().p99();
          case MAX -> (double) staleness.ageNanos().max();
          case SHARE -> staleness.staleShare();
        };
    String measured =
        staleness.staleReads()
            + " of "
            + staleness.reads()
            + " reads were stale"
            + (staleness.unmeasuredReads() == 0
                ? ""
                : " (" + staleness.unmeasuredReads() + " more could not be measured)")
            + (statistic == Statistic.SHARE
                ? ": " + ThresholdResults.share(staleness.staleReads(), staleness.reads())
                : ", with a " + statistic.key() + " age of " + ThresholdResults.time((long) value));
    return PassVerdictDowngrader.downgradeIf(
        ThresholdResults.judgement(
            name(),
            threshold.admits(value),
            staleness.reads(),
            measured,
            threshold.toString(),
            ending),
        () -> SampleSize.tolerating(tolerated()).shortfall(staleness.reads(), "reads", ending));
  }

  private double tolerated() {
    return switch (statistic) {
      case P50 -> 0.5;
      case P99 -> 0.01;
      case MAX -> 0;
      case SHARE -> threshold.toleratedShare();
    };
  }
}
