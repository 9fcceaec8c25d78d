package dev.faultline.reports.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Line;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.SweepView.Stop;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.SeedSpread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SweepChartsTest {
  private static final double FAILED = Double.POSITIVE_INFINITY;

  private static Entry entry(String name, boolean isBroken, double... millis) {
    SortedMap<Double, SeedSpread> latency = new TreeMap<>();
    for (double percent : List.of(50.0, 90.0, 99.0, 99.9)) {
      latency.put(percent, SeedSpread.aroundMedian(Arrays.stream(millis).map(each -> each * 1e6)));
    }
    SeedSpread none = new SeedSpread(0, 0, 0);
    return new Entry(
        name,
        0,
        new Measured(0, latency, 10_000, none, none, !isBroken, isBroken, Map.of()),
        "hold",
        Optional.empty(),
        Optional.empty());
  }

  private static String headline(Entry... entries) {
    return SweepHeadline.of(
        new SweepView(
            "s",
            List.of(),
            3,
            Optional.empty(),
            List.of(),
            List.of(entries),
            Optional.empty(),
            Map.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  @Test
  void withoutAConclusionTheHeadlineNamesNoWinner() {
    Entry best = entry("a", false, 14, 9, 10);

    assertThat(headline(best, entry("b", false, 15, 20, 30))).isEqualTo("p99 from 10 ms to 20 ms");
    assertThat(headline(best, entry("b", false, 1, FAILED, FAILED)))
        .isEqualTo("p99 from 10 ms, not reached by all");
  }

  @Test
  void theHeadlineOfOneLineIsItsLimit() {
    Line bounded = new Line("", 0, List.of(), "up to 700/s", Optional.of("rate up to 700/s"));

    assertThat(SweepHeadline.ofLine("rate", bounded))
        .isEqualTo("All checks hold with rate up to 700/s");
    assertThat(
            SweepHeadline.ofLine(
                "rate", new Line("", 0, List.of(), "at no load tried", Optional.empty())))
        .isEqualTo("Where all checks hold by rate: at no load tried");
  }

  @Test
  void failuresLieBeyondEveryLatency() {
    MetricAxisScale scale =
        MetricAxisScale.latency(Stream.of(new SeedSpread(1e6, 1e8, FAILED)), List.of());

    assertThat(scale.at(1e7)).isCloseTo((scale.at(1e6) + scale.at(1e8)) / 2, within(1e-9));
    assertThat(scale.at(FAILED)).isStrictlyBetween(scale.at(1e8), 1.0);
    assertThat(scale.ticks().getLast().label()).isEqualTo("failed");
  }

  @Test
  void noTwoLinesLookAlike() {
    assertThat(
            IntStream.range(0, SweepCharts.MOST_LINES)
                .mapToObj(LineStyle::new)
                .map(style -> List.of(style.color(), style.stroke())))
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, FAILED})
  void drawsALineWithoutAnyLatencyToScaleBy(double millis, @TempDir Path folder)
      throws IOException {
    Entry only = entry("1", false, millis);
    Along along = new Along("nodes", List.of(new Stop(1, "1", ""), new Stop(2, "2", "")));
    Line line = new Line("", 0, List.of(only.point()), "up to 1", Optional.empty());

    List<String> charts =
        SweepCharts.write(
            new SweepView(
                "s",
                List.of(),
                1,
                Optional.of(along),
                List.of(line),
                List.of(only),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            folder);

    assertThat(charts).containsExactly("sweep", "latency", "distribution", "availability");
    for (String chart : charts) {
      assertThat(Files.readString(folder.resolve(chart + ".svg")))
          .contains("nodes")
          .doesNotContain("NaN", "∞");
    }
  }

  @Test
  void barsGoOnPastTheLimitAndNoPanelIsEmpty(@TempDir Path folder) {
    List<Entry> entries = List.of(entry("a", false, 300), entry("b", false, FAILED));
    SweepCharts.write(
        new SweepView(
            "s",
            List.of(),
            1,
            Optional.empty(),
            List.of(),
            entries,
            Optional.empty(),
            Map.of(99.0, 500e6),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        folder);
    assertThat(folder.resolve("sweep.svg")).content().contains(">600 ms<");
    assertThat(folder.resolve("availability.svg"))
        .content()
        .contains("No outage was measured")
        .doesNotContain(">outages<");
  }

  @Test
  void sixLinesHaveOneBlue() {
    assertThat(IntStream.range(0, 6).mapToObj(number -> new LineStyle(number).color()))
        .doesNotContain(ChartStyle.SKY_BLUE);
  }
}
