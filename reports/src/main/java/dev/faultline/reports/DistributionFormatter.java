package dev.faultline.reports;

import dev.faultline.random.Distribution;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Formats a distribution of times in a few words. */
public final class DistributionFormatter {
  private DistributionFormatter() {}

  public static String of(Distribution times) {
    return switch (times) {
      case Distribution.Constant constant -> time(constant.value());
      case Distribution.Uniform(DurationRange range) ->
          time(range.min()) + " to " + time(range.max());
      case Distribution.Exponential exponential -> time(exponential.mean()) + " on average";
      case Distribution.Normal normal -> time(normal.mean()) + " on average";
      case Distribution.Lognormal lognormal ->
          "p50 " + time(lognormal.median()) + " and p99 " + time(lognormal.p99());
      case Distribution.Pareto pareto -> time(pareto.least()) + " or more";
      case Distribution.Empirical(List<Duration> values) ->
          time(Collections.min(values)) + " to " + time(Collections.max(values));
      case Distribution.Mixture mixture ->
          "from " + NumberFormats.count(mixture.components().size(), "distribution");
    };
  }

  private static String time(Duration duration) {
    return NumberFormats.scaledDuration(duration.toNanos());
  }
}
