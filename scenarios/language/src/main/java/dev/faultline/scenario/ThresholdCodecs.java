package dev.faultline.scenario;

import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.Threshold;
import dev.faultline.metrics.Threshold.Unit;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;

/** Codecs for thresholds, one for each unit. */
public final class ThresholdCodecs {
  public static final Codec<Threshold> DURATION =
      threshold(
          Unit.DURATION,
          "a duration with a comparison such as \"< 800ms\"",
          "[0-9]*\\.?[0-9]+ *(ns|us|µs|ms|s|m|h|d)");

  public static final Codec<Threshold> NUMBER =
      threshold(Unit.NUMBER, "a number with a comparison such as \"< 9\"", "[0-9]*\\.?[0-9]+");

  static final Codec<Threshold> COUNT =
      Codecs.text(
          "a whole number with a comparison such as \">= 1\"",
          "^ *(<=|>=|<|>) *[0-9]+$",
          ThresholdCodecs::count,
          Threshold::toString);

  static final Codec<Threshold> NUMBER_OR_SHARE =
      Codecs.text(
          "a number or a share with a comparison such as \"<= 0\" or \"< 1%\"",
          "^ *(<=|>=|<|>) *([0-9]+|[0-9]*\\.?[0-9]+ *%)$",
          ThresholdCodecs::numberOrShare,
          Threshold::toString);

  static final Codec<Threshold> SHARE =
      threshold(
          Unit.SHARE, "a share with a comparison such as \">= 99.9%\"", "[0-9]*\\.?[0-9]+ *%");

  private ThresholdCodecs() {}

  /** Returns the codec for a limit on a duration, a share, a rate, a size or a number. */
  static Codec<MetricLimit> limit(MetricUnit unit) {
    if (unit == MetricUnit.PER_SECOND) {
      return withUnit(unit, "a rate with a comparison such as \">= 100/s\"");
    }
    if (unit == MetricUnit.BYTES_PER_SECOND) {
      return withUnit(unit, "a bandwidth with a comparison such as \">= 5MB/s\"");
    }
    if (unit == MetricUnit.BYTES) {
      return withUnit(unit, "a size with a comparison such as \"< 10GB\"");
    }
    Codec<Threshold> plain = unit == MetricUnit.SHARE ? SHARE : NUMBER;
    return (unit == MetricUnit.NANOSECONDS ? DURATION : plain)
        .as(MetricLimit::of, limit -> Threshold.parse(limit.toString()));
  }

  private static Codec<MetricLimit> withUnit(MetricUnit unit, String what) {
    return Codecs.text(
        what,
        "^ *(<=|>=|<|>) *[0-9.].*$",
        text -> {
          MetricLimit limit =
              MetricThresholdCodec.parse(text)
                  .orElseThrow(() ->
                      new IllegalArgumentException("expected " + what + ", got '" + text + "'"));
          limit.in(unit); // Throws if the amount has another unit.
          return limit;
        },
        MetricLimit::toString);
  }

  /**
   * Parses a threshold on a count or a percentage of operations. It rejects decimals such as 0.99:
   * users mean a share, but as a count it would always pass.
   */
  private static Threshold numberOrShare(String text) {
    boolean isShare = text.strip().endsWith("%");
    if (!isShare && text.contains(".")) {
      throw new IllegalArgumentException(
          "expected a whole number of operations, or a share such as '>= 99%', got '" + text + "'");
    }
    return Threshold.parse(text, isShare ? Unit.SHARE : Unit.NUMBER);
  }

  private static Threshold count(String text) {
    if (!text.strip().matches("(<=|>=|<|>)\\s*[0-9]+")) {
      throw new IllegalArgumentException(
          "expected a whole number with a comparison such as '>= 1', got '" + text + "'");
    }
    return Threshold.parse(text, Unit.NUMBER);
  }

  private static Codec<Threshold> threshold(Unit unit, String what, String limit) {
    return Codecs.text(
        what,
        "^ *(<=|>=|<|>) *" + limit + "$",
        text -> Threshold.parse(text, unit),
        Threshold::toString);
  }
}
