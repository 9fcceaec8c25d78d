package dev.faultline.reports;

import static dev.faultline.reports.SampleRun.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.reports.AnnotationLaneLayout.SpanType;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;
import org.junit.jupiter.api.Test;

class RunAnnotationsTest {
  @Test
  void whoLedIsToldWithTheTermAndTheSecondOfATermApart() {
    RunResult result =
        new SampleRun(60 * SECONDS, 60 * SECONDS)
            .leader("n1", 1, SECONDS, 20 * SECONDS)
            .leader("n2", 4, 20 * SECONDS, 50 * SECONDS)
            .leader("n3", 4, 55 * SECONDS, 60 * SECONDS)
            .result();
    AnnotationLaneLayout lanes =
        new RunAnnotations(result, TimeAxisScale.of(result), MeasuredOutages.NONE, NodeNames.NONE)
            .lanes();
    assertThat(lanes.bars())
        .extracting(bar -> bar.span().type(), AnnotationLaneLayout.Bar::text)
        .containsExactly(
            tuple(SpanType.LEADER, "n1 (1)"),
            tuple(SpanType.LEADER, "n2 (4)"),
            tuple(SpanType.SECOND_LEADER, "n3 (4)"));
  }

  @Test
  void aLevelStandsBesideItsNameAndGreatestValue() {
    RunResult result =
        new SampleRun(60 * SECONDS, 120 * SECONDS)
            .leader("n1", 1, SECONDS, 20 * SECONDS)
            .level(
                "inDoubt",
                10 * SECONDS,
                1,
                10 * SECONDS + 1,
                4,
                10 * SECONDS + 2,
                1,
                20 * SECONDS,
                0,
                80 * SECONDS,
                8)
            .violation("no-doubt", 50 * SECONDS)
            .result();
    AnnotationLaneLayout lanes =
        new RunAnnotations(result, TimeAxisScale.of(result), MeasuredOutages.NONE, NodeNames.NONE)
            .lanes();

    assertThat(lanes.names())
        .containsExactly("", "leader (term)", "inDoubt", "(max 4)", "violations");
    assertThat(lanes.gauges())
        .singleElement()
        .extracting(AnnotationLaneLayout.Gauge::lane)
        .isEqualTo(2);
    assertThat(lanes.gauges().getFirst().curve().steps())
        .as("the peak of a moment has a column; what the recovery adds is cut off at the top")
        .containsExactly(
            new GaugeSparkline.Step(90, 91, 1),
            new GaugeSparkline.Step(91, 180, 0.25),
            new GaugeSparkline.Step(720, ChartStyle.PLOT_WIDTH, 1));
  }

  @Test
  void ofManyLevelsTheLastAreOnlyCounted() {
    SampleRun run = new SampleRun(60 * SECONDS, 60 * SECONDS);
    for (int i = 1; i <= 7; i++) {
      run.level("level" + i, 0, i);
    }
    AnnotationLaneLayout lanes =
        new RunAnnotations(
                run.result(),
                TimeAxisScale.until(60 * SECONDS),
                MeasuredOutages.NONE,
                NodeNames.NONE)
            .lanes();

    assertThat(lanes.gauges()).hasSize(5);
    assertThat(lanes.names()).endsWith("level4", "level5", "+ 2 gauges");
    assertThat(lanes.gauges()).allMatch(AnnotationLaneLayout.Gauge::isCompact);
  }

  @Test
  void aPartialOutageIsNamedWithItsShareAndMarksNoPlot() {
    OperationSubject writes =
        new OperationSubject(Optional.of("write"), Optional.empty(), Optional.of("west"));
    SubjectOutage outage = new SubjectOutage(writes, 10 * SECONDS, 40 * SECONDS, true, 0.25, 0, 0);
    RunAnnotations annotations = annotations(new MeasuredOutages(List.of(), List.of(outage)));
    XYPlot plot = new XYPlot();
    annotations.mark(plot);

    assertThat(annotations.lanes().names()).containsExactly("partial outages");
    assertThat(annotations.lanes().bars())
        .extracting(AnnotationLaneLayout.Bar::text)
        .containsExactly("write, clients in west (25 % of the load)");
    Collection<?> bands = plot.getDomainMarkers(Layer.BACKGROUND);
    assertThat(bands).isNullOrEmpty();
  }

  @Test
  void aLongOutageKeepsItsLabelBetweenShortOnes() {
    List<SubjectOutage> total =
        Stream.of(
                new long[] {9_300, 9_500},
                new long[] {9_700, 9_900},
                new long[] {10_000, 40_000},
                new long[] {40_100, 40_300})
            .map(millis ->
                new SubjectOutage(
                    OperationSubject.ALL,
                    millis[0] * SampleRun.MILLIS,
                    millis[1] * SampleRun.MILLIS,
                    true,
                    1,
                    0,
                    0))
            .toList();

    assertThat(annotations(new MeasuredOutages(total, List.of())).lanes().bars())
        .extracting(AnnotationLaneLayout.Bar::text)
        .contains("30 s");
  }

  private static RunAnnotations annotations(MeasuredOutages outages) {
    RunResult result = new SampleRun(60 * SECONDS, 60 * SECONDS).result();
    return new RunAnnotations(result, TimeAxisScale.until(60 * SECONDS), outages, NodeNames.NONE);
  }

  @Test
  void theTwoLinesOfALevelsLabelStandTogether() {
    SampleRun run = new SampleRun(60 * SECONDS, 60 * SECONDS).level("a", 0, 1).level("b", 0, 2);
    AnnotationLaneLayout lanes =
        new RunAnnotations(
                run.result(),
                TimeAxisScale.until(60 * SECONDS),
                MeasuredOutages.NONE,
                NodeNames.NONE)
            .lanes();

    int first = lanes.gauges().getFirst().lane();
    assertThat(lanes.nameCentre(first + 1) - lanes.nameCentre(first))
        .isLessThan(lanes.nameCentre(first + 2) - lanes.nameCentre(first + 1));
  }
}
