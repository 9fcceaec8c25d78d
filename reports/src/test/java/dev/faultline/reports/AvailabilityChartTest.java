package dev.faultline.reports;

import static dev.faultline.reports.Drawn.backMarkers;
import static dev.faultline.reports.Drawn.legend;
import static dev.faultline.reports.Drawn.plots;
import static dev.faultline.reports.Drawn.texts;
import static dev.faultline.reports.Drawn.valueAt;
import static dev.faultline.reports.SampleRun.MILLIS;
import static dev.faultline.reports.SampleRun.SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.history.Outcome;
import dev.faultline.reports.plot.ChartImage;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.XYDataset;
import org.junit.jupiter.api.Test;

class AvailabilityChartTest {
  @Test
  void plotsTheShareOfEachWindow() {
    XYDataset share = share(halfFails()).getDataset();
    assertThat(valueAt(share, 0, 1.5)).isEqualTo(100.0);
    assertThat(valueAt(share, 0, 6.5)).isCloseTo(50.0, within(0.01));
  }

  @Test
  void throughputIsOperationsPerSecond() {
    XYPlot throughput = plots(Drawn.availability(halfFails(), "x"), 2).get(1);
    assertThat(valueAt(throughput.getDataset(), 0, 1.5)).isEqualTo(100.0);
    assertThat(valueAt(throughput.getDataset(), 0, 6.5)).isEqualTo(50.0);
    assertThat(throughput.getRangeAxis().getLowerBound()).isZero();
    assertThat(throughput.getRangeAxis().getUpperBound()).isBetween(100.0, 125.0);
  }

  @Test
  void theShareAxisIsAlwaysTheWhole() {
    assertThat(share(halfFails()).getRangeAxis().getRange().contains(100)).isTrue();
    assertThat(share(halfFails()).getRangeAxis().getLowerBound()).isZero();
  }

  @Test
  void outagesAreMarkedInBothPlots() {
    RunResult result =
        new SampleRun(60 * SECONDS, 60 * SECONDS)
            .stall(20 * SECONDS, 3 * SECONDS)
            .load(100)
            .result();
    for (XYPlot plot : plots(Drawn.availability(result, "x"), 2)) {
      IntervalMarker outage = backMarkers(plot, IntervalMarker.class).getFirst();
      assertThat(outage.getStartValue()).isCloseTo(20, within(0.1));
      assertThat(outage.getEndValue()).isCloseTo(23, within(0.1));
    }
  }

  @Test
  void outagesAreThoseOfTheResult() {
    // The recovery makes the chart a little longer than what was measured, and its windows coarser.
    RunResult result =
        new SampleRun(100 * SECONDS, 101 * SECONDS)
            .stall(20 * SECONDS, 1_500 * MILLIS)
            .load(100)
            .result();
    assertThat(result.availability().outages()).hasSize(1);
    assertThat(backMarkers(share(result), IntervalMarker.class))
        .filteredOn(marker -> marker.getPaint().equals(ChartStyle.OUTAGE_BAND))
        .hasSize(1);
    assertThat(texts(Drawn.availability(result, "x")).getLast()).contains("one outage, 1.5");
  }

  @Test
  void slowSuccessesAreCountedAtTheirScheduledTime() {
    SampleRun run = new SampleRun(10 * SECONDS, 30 * SECONDS);
    for (int i = 0; i < 1_000; i++) {
      // Too few to raise the p99, and they end after the fault phase.
      boolean isSlow = i >= 900 && i < 905;
      run.operation(i * 10 * MILLIS, isSlow ? 15 * SECONDS : MILLIS, ok());
    }
    SuccessRateSeries series = SuccessRateSeries.of(run.result(), ChartThresholds.NONE, true);
    int window = series.windows().indexOf(9 * SECONDS);

    assertThat(series.heights()).containsOnly(100.0);
    assertThat(series.goodHeights().get(window)).isEqualTo(50.0);
    assertThat(series.goodHeights()).filteredOn(height -> height < 100).hasSize(1);
    assertThat(legend(Drawn.availability(run.result(), "x"))).contains("slow (over 100 ms)");
  }

  @Test
  void aWindowWithoutOperationsHasNoShare() {
    SampleRun run = new SampleRun(10 * SECONDS, 10 * SECONDS);
    for (int i = 0; i < 100; i++) {
      run.operation(9 * SECONDS + i * MILLIS, MILLIS, ok());
    }
    XYDataset share = share(run.result()).getDataset();
    assertThat(valueAt(share, 0, 0.5)).isNaN();
    assertThat(valueAt(share, 0, 9.05)).isEqualTo(100.0);
  }

  @Test
  void aLineIsBrokenWhereThereIsNoShare() {
    SampleRun run = new SampleRun(10 * SECONDS, 10 * SECONDS);
    for (int i = 0; i < 100; i++) {
      run.operation(i * MILLIS, MILLIS, ok());
      run.operation(9 * SECONDS + i * MILLIS, MILLIS, ok());
    }
    String svg =
        new String(
            ChartImage.svg(Drawn.availability(run.result(), "x"), "x", ChartStyle.HEIGHT), UTF_8);
    Matcher line =
        Pattern.compile("stroke=\"rgb\\(0,114,178\\)\"[^>]*><path[^>]* d=\"([^\"]*)\"")
            .matcher(svg);
    assertThat(line.find()).isTrue();
    assertThat(line.group(1).split("M")).as("what each stroke of the pen draws").hasSize(1 + 2);
  }

  @Test
  void recoveryProbesDoNotRaiseTheShareOfTheFaultPhase() {
    SampleRun run = new SampleRun(16 * SECONDS, 17 * SECONDS);
    run.operation(10 * SECONDS, MILLIS, ok());
    run.operation(11 * SECONDS, SECONDS, new Outcome.Unknown<>());
    for (int probe = 0; probe < 4; probe++) {
      run.operation(16 * SECONDS, MILLIS, ok());
    }
    assertThat(run.result().availability().share()).isEqualTo(0.5);
    assertThat(valueAt(share(run.result()).getDataset(), 0, 10.5)).isEqualTo(50.0);
  }

  @Test
  void theLastWindowEndsWithTheRun() {
    RunResult result = new SampleRun(10 * SECONDS, 10_450 * MILLIS).load(500).result();
    XYDataset share = share(result).getDataset();
    assertThat(share.getXValue(0, share.getItemCount(0) - 1)).isEqualTo(10.45);
  }

  @Test
  void theTitleShowsTheAvailabilityAndThePeriodOfTheLosses() {
    assertThat(texts(Drawn.availability(halfFails(), "raft-calm")))
        .containsExactly(
            "raft-calm: availability 75 %, 50 % lost in 5.03–9.94 s",
            "seed 1", "verdict: pass · availability 75 % · no outage");
  }

  @Test
  void anEmptyHistorySaysNoOperations() {
    ChartWithHeight chart =
        Drawn.availability(new SampleRun(60 * SECONDS, 60 * SECONDS).result(), "x");
    assertThat(texts(chart).getLast()).isEqualTo("verdict: pass · no operations");
    assertThat(chart.isEmpty()).isTrue();
  }

  @Test
  void theLegendNamesWhatThereIs() {
    assertThat(legend(Drawn.availability(SampleRun.typical(), "x")))
        .containsExactly(
            "success share (1 s windows)",
            "slow (over 100 ms)",
            "throughput (1 s windows)",
            "outage",
            "fault active",
            "recovery phase");
    assertThat(legend(Drawn.availability(halfFails(), "x"))).hasSize(2);
  }

  /** 100 operations per second for 10 s; from 5 s on, every second one fails. */
  private static RunResult halfFails() {
    SampleRun run = new SampleRun(10 * SECONDS, 10 * SECONDS);
    for (int i = 0; i < 1_000; i++) {
      boolean fails = i >= 500 && i % 2 == 0;
      run.operation(i * 10 * MILLIS, MILLIS, fails ? new Outcome.Failed<>("no") : ok());
    }
    return run.result();
  }

  private static Outcome<?> ok() {
    return new Outcome.Ok<>(new KvResult.Written());
  }

  private static XYPlot share(RunResult result) {
    List<XYPlot> plots = plots(Drawn.availability(result, "x"), 2);
    return plots.getFirst();
  }
}
