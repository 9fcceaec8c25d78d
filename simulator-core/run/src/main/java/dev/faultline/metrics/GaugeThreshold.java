package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.GaugeSeries;
import dev.faultline.metrics.Threshold.Unit;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.values.About;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NumberFormats;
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
public record GaugeThreshold(String level, Measure measure, Threshold threshold)
    implements Validation, StatedLimit.OfThreshold {
  /** A period that is open at the end is ordinary up to this multiple of the longest before it. */
  private static final int ORDINARY_FACTOR = 2;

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

  public GaugeThreshold {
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
    return reported(ending)
        .map(curve -> judge(curve, ending))
        .orElseGet(() ->
            ThresholdResultBuilder.undecided(
                "no node reported " + level + others(ending.levels())));
  }

  private Optional<GaugeSeries> reported(Ending ending) {
    return ending.levels().stream().filter(curve -> curve.name().equals(level)).findFirst();
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return reported(ending)
        .map(curve -> GaugeSummary.of(curve, ending.duration(), ending.end()))
        .map(summary ->
            measure == Measure.MOST
                ? level + " peaked at " + summary.greatest()
                : level
                    + " stayed above 0 for "
                    + NumberFormats.duration(summary.longest())
                    + " without a break");
  }

  /** Lists the gauges that nodes did report, in case the gate's gauge name is misspelt. */
  private static String others(List<GaugeSeries> reported) {
    return reported.isEmpty()
        ? ""
        : ", only " + reported.stream().map(GaugeSeries::name).collect(Collectors.joining(", "));
  }

  private Judgement judge(GaugeSeries curve, Ending ending) {
    GaugeSummary summary = GaugeSummary.of(curve, ending.duration(), ending.end());
    double measured =
        switch (measure) {
          case LASTS -> summary.longest();
          case MOST -> summary.greatest();
        };
    if (measure == Measure.LASTS && threshold.isOpenAt(measured) && isCutOff(curve, ending)) {
      return ThresholdResultBuilder.undecided(
          words(summary)
              + "; it was still above 0 at the end, and was not observed for long enough to decide");
    }
    return ThresholdResultBuilder.judgement(
        name(),
        threshold.admits(measured),
        curve.changes().size(),
        words(summary),
        threshold.toString(),
        ending);
  }

  /**
   * Returns whether a period above zero may have been longer, had the run or its faults not ended.
   * One that is not much longer than others under the same faults is merely work in progress.
   */
  private static boolean isCutOff(GaugeSeries curve, Ending ending) {
    List<GaugeSeries.Change> changes = curve.changes();
    int end = BinarySearch.countWhile(changes, change -> change.time() < ending.duration());
    int first = end;
    while (first > 0 && changes.get(first - 1).value() > 0) {
      first--;
    }
    if (first == end) {
      return false;
    }
    long since = changes.get(first).time();
    List<FaultSpan> active =
        FaultTimeline.effective(ending.faults(), ending.duration()).stream()
            .filter(fault -> fault.spent() >= ending.duration())
            .toList();
    if (active.isEmpty() && changes.stream().skip(end).anyMatch(change -> change.value() <= 0)) {
      return false;
    }
    long latestFault = active.isEmpty() ? 0 : active.getLast().from();
    GaugeSeries earlier =
        new GaugeSeries(
            curve.name(),
            BinarySearch.since(latestFault, changes.subList(0, first), GaugeSeries.Change::time));
    return ending.duration() - since
        > ORDINARY_FACTOR * GaugeSummary.of(earlier, since, since).longest();
  }

  private String words(GaugeSummary summary) {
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
