package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.LevelCurve;
import dev.faultline.metrics.Threshold.Unit;
import dev.faultline.values.About;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A gate on a gauge's maximum or its time above zero; undecided if no node reports it.
 *
 * @param level the name of the gauge
 * @param measure the statistic to check
 * @param threshold the limit
 */
@About("A limit on a gauge, a number that nodes report over time.")
public record LevelThreshold(String level, Measure measure, Threshold threshold)
    implements Validation {
  /** The statistics of a gauge that can be gated. */
  public enum Measure {
    /** The longest time above zero without a break. */
    LASTS(Unit.DURATION),
    MOST(Unit.NUMBER);

    private final Unit unit;

    Measure(Unit unit) {
      this.unit = unit;
    }

    /** Returns the name used in scenarios, such as {@code lasts}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    public Unit unit() {
      return unit;
    }
  }

  public LevelThreshold {
    threshold.require(measure.unit);
  }

  @Override
  public String name() {
    return "level." + level + "." + measure.key();
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    Optional<LevelCurve> reported =
        ending.levels().stream().filter(curve -> curve.name().equals(level)).findFirst();
    return reported
        .map(curve -> judge(curve, ending))
        .orElseGet(() ->
            ThresholdResultBuilder.undecided(
                "no node reported " + level + others(ending.levels())));
  }

  /** Lists the gauges that nodes did report, in case the gate's gauge name is misspelt. */
  private static String others(List<LevelCurve> reported) {
    return reported.isEmpty()
        ? ""
        : ", only " + reported.stream().map(LevelCurve::name).collect(Collectors.joining(", "));
  }

  private Judgement judge(LevelCurve curve, Ending ending) {
    LevelSummary summary = LevelSummary.of(curve, ending.duration(), ending.end());
    double measured =
        switch (measure) {
          case LASTS -> summary.longest();
          case MOST -> summary.greatest();
        };
    return ThresholdResultBuilder.judgement(
        name(),
        threshold.admits(measured),
        curve.changes().size(),
        words(summary),
        threshold.toString(),
        ending);
  }

  private String words(LevelSummary summary) {
    if (measure == Measure.MOST) {
      return level + " is at most " + summary.greatest();
    }
    return summary.longest() == 0
        ? level + " is never above 0 for any time"
        : level
            + " is above 0 for "
            + ThresholdResultBuilder.time(summary.longest())
            + " from "
            + ThresholdResultBuilder.time(summary.from());
  }
}
