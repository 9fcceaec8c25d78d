package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When operations are due, over ten seconds. */
class ArrivalsTest {
  private static final Optional<Rate> THOUSAND = Optional.of(new Rate(1000));

  private static List<PlannedOperation> due(Optional<Rate> rate, Arrivals arrivals) {
    return OneQueue.of(100)
        .run(new Runs().workload(OneQueue.load(1).withArrivals(rate, arrivals)).settings())
        .operations();
  }

  /** Each second has as many as expected, within four standard deviations of a Poisson count. */
  private static void assertPerSecond(List<PlannedOperation> due, double... expected) {
    double[] counts = new double[expected.length];
    due.forEach(operation -> counts[(int) operation.at().toSeconds()]++);
    for (int i = 0; i < counts.length; i++) {
      assertThat(counts[i])
          .as("second %d", i)
          .isCloseTo(expected[i], within(4 * Math.sqrt(expected[i])));
    }
  }

  private static Arrivals.Point point(int second, double rate) {
    return new Arrivals.Point(Duration.ofSeconds(second), rate);
  }

  private static String words(PlannedOperation operation) {
    return operation.at().toMillis() + " " + operation.client();
  }

  @Test
  void constantArrivalsAreEvenOverAllClients() {
    assertThat(due(Optional.of(new Rate(4)), new Arrivals.Constant()))
        .map(ArrivalsTest::words)
        .hasSize(40)
        .startsWith("0 c1", "250 c2", "500 c1");
  }

  @Test
  void burstsKeepTheMeanRate() {
    assertPerSecond(
        due(THOUSAND, new Arrivals.Bursts(Duration.ofSeconds(2), Duration.ofSeconds(3))),
        2500,
        2500,
        0,
        0,
        0,
        2500,
        2500,
        0,
        0,
        0);
  }

  @Test
  void aCurveRisesFallsStepsAndStays() {
    Arrivals curve =
        new Arrivals.Curve(
            List.of(point(1, 400), point(3, 2000), point(5, 0), point(7, 0), point(7, 1000)));
    assertPerSecond(
        due(Optional.empty(), curve), 400, 800, 1600, 1500, 500, 0, 0, 1000, 1000, 1000);
  }

  @Test
  void aRateIsThePeakOfACurve() {
    assertPerSecond(
        due(THOUSAND, new Arrivals.Curve(List.of(point(2, 8), point(2, 2)))),
        1000,
        1000,
        250,
        250,
        250,
        250,
        250,
        250,
        250,
        250);
  }

  @Test
  void aRateIsTheMeanOfTimesThatComeAgainAndAgain() {
    Arrivals times = new Arrivals.Times(Stream.of(60, 61, 70).map(Duration::ofSeconds).toList());
    assertThat(due(Optional.of(new Rate(10)), times))
        .map(ArrivalsTest::words)
        .hasSize(101)
        .startsWith("0 c1", "20 c2", "200 c1", "300 c2", "320 c1");
  }

  @Test
  void listedTimesAreDealtOutUntilTheEnd() {
    Arrivals times =
        new Arrivals.Times(Stream.of(5, 5, 5, 70, 10_000).map(Duration::ofMillis).toList());
    assertThat(due(Optional.empty(), times))
        .map(ArrivalsTest::words)
        .containsExactly("5 c1", "5 c1", "5 c2", "70 c2");
  }
}
