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
 * How high a level rises, or how long it stays above zero. Undecided when no node reports it.
 *
 * @param level its name
 * @param measure what of it
 * @param threshold what that is held to
 */
@About("A number that nodes report over time.")
public record LevelThreshold(String level, Measure measure, Threshold threshold)
    implements Validation {
  /** What a level can be held to. */
  public enum Measure {
    /** The longest time above zero without a break. */
    LASTS(Unit.DURATION),
    /** The greatest value. */
    MOST(Unit.NUMBER);

    private final Unit unit;

    Measure(Unit unit) {
      this.unit = unit;
    }

    /** The name in scenarios: {@code lasts}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** What its limit is. */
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
        .orElseGet(() -> Measured.nothing("no node reported " + level + others(ending.levels())));
  }

  /** The name may be misspelt. */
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
    return Measured.judgement(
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
            + Measured.time(summary.longest())
            + " from "
            + Measured.time(summary.from());
  }
}
