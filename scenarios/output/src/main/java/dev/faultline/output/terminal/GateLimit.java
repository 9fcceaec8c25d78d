package dev.faultline.output.terminal;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.Threshold;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The limit of a gate on the availability or a latency percentile of the whole run, which tables
 * show beside that figure.
 *
 * @param check the name of the gate
 * @param figure {@link #AVAILABILITY}, or a percentile such as {@code p99}
 */
public record GateLimit(String check, String figure, Threshold threshold) {
  public static final String AVAILABILITY = "availability";

  /** Returns the limits that all these scenarios have. */
  public static List<GateLimit> common(List<Scenario> scenarios) {
    return of(scenarios.getFirst())
        .filter(limit -> scenarios.stream().allMatch(each -> of(each).anyMatch(limit::equals)))
        .toList();
  }

  private static Stream<GateLimit> of(Scenario scenario) {
    return scenario.thresholds().stream().flatMap(gate -> of(gate).stream());
  }

  private static Optional<GateLimit> of(Validation gate) {
    if (gate instanceof LatencyThreshold most) {
      return Optional.of(new GateLimit(gate.name(), most.quantile().key(), most.threshold()));
    }
    if (gate instanceof AvailabilityThreshold least && least.of().isEmpty()) {
      Threshold share =
          new Threshold(
              Threshold.Comparison.AT_LEAST, least.atLeast().value(), Threshold.Unit.SHARE);
      return Optional.of(new GateLimit(gate.name(), AVAILABILITY, share));
    }
    return Optional.empty();
  }

  /** Returns a table's cell, such as {@code < 800 ms}. */
  public String cell() {
    return threshold.comparison().symbol() + " " + amount();
  }

  /** Returns a phrase such as {@code p99 under 800 ms}. */
  public String describe() {
    return figure
        + switch (threshold.comparison()) {
          case BELOW -> " under " + amount();
          case AT_MOST -> " within " + amount();
          case ABOVE -> " above " + amount();
          case AT_LEAST -> " at " + amount() + " or more";
        };
  }

  private String amount() {
    return threshold.unit() == Threshold.Unit.SHARE
        ? NumberFormats.percent(new Share(threshold.limit()))
        : NumberFormats.duration((long) threshold.limit());
  }
}
