package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.RunMeasurements;
import dev.faultline.reports.plot.ChartImage;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jfree.chart.ChartRenderingInfo;
import org.junit.jupiter.api.Test;

class ServerLoadChartTest {
  private static final long SECOND = SampleRun.SECONDS;

  /** Servers with queues below 2 and 10 requests a second; s2 has the given queue. */
  private static RunResult run(int count, double queueOfSecond, long duration) {
    SplittableRandom random = new SplittableRandom(1);
    Period period = new Period(0, duration, SECOND);
    List<ServerLoad> servers = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      List<ServerLoad.Slice> slices = new ArrayList<>();
      for (long from = 0; from < duration; from += SECOND) {
        slices.add(
            new ServerLoad.Slice(
                from + SECOND <= duration ? 10 : 1,
                random.nextDouble(),
                i == 2 ? queueOfSecond : random.nextDouble(2),
                1));
      }
      servers.add(
          new ServerLoad(
              "s" + i,
              1,
              new ServerLoad.Requests(0, 0, 0, 0, 0, 0, 0, 0),
              0.5,
              1,
              2,
              List.of(),
              slices));
    }
    List<ServerLoad> groups =
        List.of(
            ServerLoad.together("every", servers),
            ServerLoad.together("east", servers.subList(0, 2)));
    return new SampleRun(duration, duration)
        .result(new RunMeasurements(period, Optional.empty(), servers, groups, true));
  }

  @Test
  void oneLongQueueAmongTenThousandIsSeen() {
    RunResult result = run(10_000, 500, 2 * SECOND);
    HeatGrid queues = HeatGrid.of(result, LoadMeasure.QUEUE, 100);
    assertThat(queues.rows()).hasSize(100);
    assertThat(queues.rows().getFirst().values()).containsOnly(500.0);
    assertThat(queues.rows().getLast().name()).isEqualTo("s9901");
    assertThat(HeatGrid.of(result, LoadMeasure.REQUESTS, 100).values())
        .allMatch(rate -> Math.abs(rate - 10) < 1e-9);
  }

  @Test
  void aScaleOfSeveralMapsReachesTheGreatestOfAll() {
    HeatScale scale =
        HeatScale.of(
            Stream.of(1, 150)
                .map(queue -> HeatGrid.of(run(3, queue, SECOND), LoadMeasure.QUEUE, 3))
                .toList());
    assertThat(scale.labels()).endsWith("50", "100", "200");
    assertThat(scale.shade(0)).isZero();
    assertThat(scale.shade(150)).isEqualTo(scale.shades() - 1).isGreaterThan(scale.shade(100));
  }

  @Test
  void theWorstServerIsNamedOnlyWhereTheMeanHidesIt() {
    assertThat(LoadCurve.ofAll(run(10, 50, 100 * SECOND)).getFirst().worst().map(LoadCurve::name))
        .contains("s2");
    assertThat(LoadCurve.ofAll(run(10, 1, 100 * SECOND)))
        .allMatch(curve -> curve.worst().isEmpty());
  }

  @Test
  void aServerThatIsDownIsNotIdle() {
    List<ServerLoad> servers =
        Stream.of(new ServerLoad.Slice(0, 0, 0, 0), new ServerLoad.Slice(9, 0.8, 3, 1))
            .map(slice ->
                new ServerLoad(
                    "s",
                    1,
                    new ServerLoad.Requests(0, 0, 0, 0, 0, 0, 0, 0),
                    0,
                    0,
                    0,
                    List.of(),
                    List.of(slice)))
            .toList();
    RunResult result =
        new SampleRun(SECOND, SECOND)
            .result(
                new RunMeasurements(
                    new Period(0, SECOND, SECOND), Optional.empty(), servers, List.of(), true));

    assertThat(LoadCurve.ofAll(result))
        .flatExtracting(LoadCurve::values)
        .containsExactly(3.0, 0.8, 9.0);
    assertThat(HeatGrid.of(result, LoadMeasure.QUEUE, 2).rows())
        .extracting(HeatGrid.Row::down)
        .containsExactly(List.of(0), List.of());
  }

  @Test
  void oneRequestInTheLastMicrosecondIsNoPeak() {
    assertThat(HeatGrid.of(run(3, 1, 2 * SECOND + 1000), LoadMeasure.REQUESTS, 3).values())
        .allMatch(rate -> rate <= 11);
  }

  @Test
  void aMapOfQueuesThatStayEmptyIsLeftOut() {
    ServerLoad idle =
        new ServerLoad(
            "s1",
            1,
            new ServerLoad.Requests(0, 0, 0, 0, 0, 0, 0, 0),
            0,
            0,
            0,
            List.of(),
            List.of(new ServerLoad.Slice(9, 0.2, 0.1, 1)));
    RunResult result =
        new SampleRun(SECOND, SECOND)
            .result(
                new RunMeasurements(
                    new Period(0, SECOND, SECOND),
                    Optional.empty(),
                    List.of(idle),
                    List.of(),
                    true));

    assertThat(HeatGrid.worthShowing(result, 10))
        .extracting(HeatGrid::measure)
        .containsExactly(LoadMeasure.UTILISATION, LoadMeasure.REQUESTS);
    assertThat(HeatGrid.worthShowing(run(3, 5, SECOND), 10)).hasSize(3);
  }

  @Test
  void lanesTakeAQuarterAtMost() {
    SampleRun crowded = new SampleRun(60 * SECOND, 60 * SECOND).load(100);
    for (int i = 1; i <= 7; i++) {
      crowded
          .level("level" + i, 0, i)
          .violation("rule" + i, 50 * SECOND)
          .leader("n" + i, 1, i * SECOND, (i + 1) * SECOND);
    }
    for (ChartWithHeight chart :
        List.of(
            new ServerLoadChart(run(3, 5, 10 * SECOND), ChartContext.of("x")).chart(),
            Drawn.latency(crowded.result(), "x"),
            Drawn.availability(crowded.result(), "x"))) {
      ChartRenderingInfo drawn = new ChartRenderingInfo();
      chart.createBufferedImage(ChartStyle.WIDTH, chart.height(), drawn);

      assertThat(drawn.getPlotInfo().getSubplotInfo(0).getDataArea().getHeight())
          .as("of the plots, without titles and legend")
          .isBetween(100.0, drawn.getPlotInfo().getDataArea().getHeight() / 4);
    }
  }

  @Test
  void theNameOfALaneIsShortenedWithoutLoss() {
    RunResult result =
        new SampleRun(60 * SECOND, 60 * SECOND).load(100).level("requestsPerServer", 0, 3).result();

    AnnotationLaneLayout lanes =
        new RunAnnotations(result, TimeAxisScale.of(result), MeasuredOutages.NONE, NodeNames.NONE)
            .lanes();

    assertThat(lanes.names()).contains("requests/server");
  }

  @Test
  void aLongNameOfALaneIsBrokenBetweenItsWords() {
    RunResult result =
        new SampleRun(60 * SECOND, 60 * SECOND).load(100).level("unreadyReplicas", 0, 3).result();

    AnnotationLaneLayout lanes =
        new RunAnnotations(result, TimeAxisScale.of(result), MeasuredOutages.NONE, NodeNames.NONE)
            .lanes();

    assertThat(lanes.names()).containsSequence("unready", "replicas");
    assertThat(lanes.captions())
        .extracting(AnnotationLaneLayout.Caption::text)
        .contains("unreadyReplicas max 3");
  }

  @Test
  void aHundredNoisyServersWithTheirGroupsAreASmallPicture() {
    ServerLoadChart chart =
        new ServerLoadChart(run(100, 1, 120 * SECOND), ChartContext.of("noise"));
    String svg =
        new String(
            ChartImage.svg(chart.chart(), "noise", chart.chart().height()), StandardCharsets.UTF_8);
    assertThat(svg)
        .hasSizeLessThan(1_000_000)
        .contains(">s91<", "mean of east")
        .doesNotContain(">s92<", "mean of every");
  }
}
