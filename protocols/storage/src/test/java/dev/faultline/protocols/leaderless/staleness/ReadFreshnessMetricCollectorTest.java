package dev.faultline.protocols.leaderless.staleness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadFreshnessMetricCollectorTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private final ReadFreshnessMetricCollector meter =
      new ReadFreshnessMetricCollector(
          List.of(Duration.ZERO, Duration.ofNanos(100), Duration.ofNanos(200)), 10, 20);

  /** Reports so many reads at each of the three delays, of which the given numbers are stale. */
  private Measurements measure(int reads, int... stale) {
    for (int delay = 0; delay < stale.length; delay++) {
      for (int read = 0; read < reads; read++) {
        meter.on(
            new Probed(
                100L * delay, read < stale[delay] ? Probed.Result.STALE : Probed.Result.FRESH),
            CLIENT,
            15);
      }
    }
    return meter.measure(20);
  }

  private static List<Double> amounts(Measurements measured) {
    return measured.values().stream().map(value -> value.amount()).toList();
  }

  @Test
  void interpolatesTheDecayBetweenTwoDelays() {
    Measurements measured = measure(10_000, 2_500, 100, 1);
    assertThat(amounts(measured)).containsExactly(0.75, 150.0);
    assertThat(((Panel.Curve) measured.panels().getFirst()).points())
        .map(Panel.Point::y)
        .containsExactly(0.75, 0.99, 0.9999);
  }

  @Test
  void takesTheLastCrossingOfTheTarget() {
    assertThat(amounts(measure(10_000, 0, 40, 0))).containsExactly(1.0, 132.0);
  }

  @Test
  void givesALowerBoundIfTheLongestDelayIsTooShort() {
    assertThat(measure(10_000, 90, 50, 11).values().getLast())
        .matches(MetricValue::isLowerBound)
        .satisfies(bound -> assertThat(bound.knownAmount().orElseThrow()).isEqualTo(200));
  }

  @Test
  void keepsTheReasonOfItsLowerBoundWhichNamesStoredFailures() {
    assertThat(measure(10_000, 90, 50, 11).values().getLast().caveat())
        .contains("freshnessProbe has no longer delay");
  }

  @Test
  void measuresEachFigureOnlyWithEnoughReads() {
    Measurements few = measure(999, 0, 0, 0);
    assertThat(few.values()).allMatch(value -> !value.isMeasured());
    assertThat(few.panels()).isEmpty();
    assertThat(measure(9_000, 0, 0, 0).values())
        .satisfiesExactly(
            first -> assertThat(first.isExact()).isTrue(),
            second -> assertThat(second.isMeasured()).isFalse());
  }

  @Test
  void leavesOutFailedReadsTheWarmUpAndTheRecovery() {
    meter.on(new Probed(0, Probed.Result.STALE), CLIENT, 9);
    meter.on(new Probed(0, Probed.Result.STALE), CLIENT, 20);
    meter.on(new Probed(0, Probed.Result.FAILED), CLIENT, 15);
    Measurements measured = measure(10_000, 0, 0, 0);
    assertThat(amounts(measured)).containsExactly(1.0, 0.0);
    assertThat(measured.diagnostics()).isEmpty();

    for (int probe = 0; probe < 99; probe++) {
      meter.on(new Probed(0, Probed.Result.FAILED), CLIENT, 15);
    }
    assertThat(meter.measure(20).notes()).singleElement().asString().contains("failed: 100 of");
  }
}
