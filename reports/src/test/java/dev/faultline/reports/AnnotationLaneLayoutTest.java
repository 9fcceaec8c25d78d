package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.reports.AnnotationLaneLayout.Bar;
import dev.faultline.reports.AnnotationLaneLayout.Span;
import dev.faultline.reports.AnnotationLaneLayout.SpanType;
import dev.faultline.reports.plot.ChartStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class AnnotationLaneLayoutTest {
  private static final double LETTER = 6;

  @Test
  void aLabelStandsInItsBarWhereItFits() {
    Bar bar = lanes(fault("crash n4", 100, 200)).bars().getFirst();
    assertThat(bar.text()).isEqualTo("crash n4");
    assertThat(bar.textX()).isBetween(100.0, 200 - width("crash n4"));
  }

  @Test
  void besideAShortBar() {
    Bar bar = lanes(fault("crash n4", 100, 101)).bars().getFirst();
    assertThat(bar.text()).isEqualTo("crash n4");
    assertThat(bar.textX()).isGreaterThan(100 + AnnotationLaneLayout.MIN_WIDTH);
  }

  @Test
  void beforeAShortBarAtTheEnd() {
    Bar bar =
        lanes(fault("crash n4", ChartStyle.PLOT_WIDTH - 5, ChartStyle.PLOT_WIDTH))
            .bars()
            .getFirst();
    assertThat(bar.textX() + width("crash n4")).isLessThan(ChartStyle.PLOT_WIDTH - 5);
  }

  @Test
  void overlappingFaultsTakeLanes() {
    AnnotationLaneLayout lanes =
        lanes(fault("one", 0, 100), fault("two", 50, 150), fault("three", 160, 300));
    assertThat(lanes.bars()).extracting(Bar::lane).containsExactly(0, 1, 0);
    assertThat(lanes.names()).containsExactly("faults", "");
  }

  @Test
  void aLongLabelEndsInAnEllipsis() {
    String label = "partition n1 n2 n3 n4 n5 n6 n7 n8 n9 n10 n11 n12";
    Bar bar = lanes(fault(label, 100, 110)).bars().getFirst();
    assertThat(bar.text()).startsWith("partition n1 n2").endsWith("…");
    assertThat(width(bar.text())).isLessThanOrEqualTo(230);
  }

  @Test
  void theRecoveryNeedsNoLaneOfItsOwn() {
    AnnotationLaneLayout lanes =
        lanes(
            fault("crash n1", 100, 900),
            new Span(SpanType.RECOVERY, "", "recovery", 900, ChartStyle.PLOT_WIDTH));
    assertThat(lanes.count()).isOne();
  }

  @Test
  void violationsStandNextToThePlots() {
    AnnotationLaneLayout lanes =
        lanes(
            new Span(SpanType.VIOLATION, "", "raft/log-matching", 500, 500),
            fault("crash n1", 100, 300),
            new Span(SpanType.OUTAGE, "", "1.2 s", 110, 180));
    assertThat(lanes.names()).containsExactly("faults", "outages", "violations");
    assertThat(lanes.bars())
        .extracting(bar -> bar.span().type())
        .containsExactly(SpanType.FAULT, SpanType.OUTAGE, SpanType.VIOLATION);
  }

  @Test
  void leadersStandInOneLaneWithTheirTermsWhereThereIsRoom() {
    AnnotationLaneLayout lanes =
        lanes(leader("n1", 1, 0, 100), leader("n2", 2, 100, 120), leader("n3", 13, 130, 300));
    assertThat(lanes.names()).containsExactly("leader (term)");
    assertThat(lanes.bars()).extracting(Bar::text).containsExactly("n1 (1)", "n2", "n3 (13)");
    assertNothingIsCovered(lanes);
  }

  @Test
  void aSecondLeaderOfATermHasALaneOfItsOwn() {
    Span second = new Span(SpanType.SECOND_LEADER, "n2", "n2 (1)", 90, 90);
    AnnotationLaneLayout lanes = lanes(leader("n1", 1, 0, 100), second);
    assertThat(lanes.names()).containsExactly("leader (term)", "second leader");
    assertThat(lanes.bars()).extracting(Bar::text).containsExactly("n1 (1)", "n2 (1)");
  }

  @Property(tries = 300)
  void leadersDoNotCoverEachOther(
      @ForAll @Size(min = 1, max = 200) List<@IntRange(min = 0, max = 60) Integer> steps) {
    List<Span> leaders = new ArrayList<>();
    double at = 0;
    for (int step : steps) {
      double to = Math.min(ChartStyle.PLOT_WIDTH - AnnotationLaneLayout.MIN_WIDTH, at + step / 3.0);
      leaders.add(leader("n" + step % 5, leaders.size(), at, to));
      at =
          step % 7 == 0
              ? Math.min(to + step, ChartStyle.PLOT_WIDTH - AnnotationLaneLayout.MIN_WIDTH)
              : to;
    }
    AnnotationLaneLayout lanes = lanes(leaders.toArray(Span[]::new));
    assertThat(lanes.count()).isOne();
    assertNothingIsCovered(lanes);
  }

  @Test
  void manyFaultsShareALaneForEachKind() {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      String kind = i % 4 == 0 ? "pause" : "crash";
      spans.add(new Span(SpanType.FAULT, kind, kind + " n1", i * 5, i * 5 + 3));
    }
    AnnotationLaneLayout lanes = lanes(spans.toArray(Span[]::new));
    assertThat(lanes.names()).containsExactly("crash ×150", "pause ×50");
    assertThat(lanes.bars()).hasSize(200).allMatch(bar -> bar.text().isEmpty());
  }

  @Test
  void tooManyKindsShareTheLastLane() {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 70; i++) {
      spans.add(new Span(SpanType.FAULT, "kind" + i % 7, "", i * 10, i * 10 + 5));
    }
    assertThat(lanes(spans.toArray(Span[]::new)).names())
        .containsExactly("kind0 ×10", "kind1 ×10", "kind2 ×10", "kind3 ×10", "other ×30");
  }

  @Test
  void manyOutagesKeepOneLane() {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      spans.add(new Span(SpanType.OUTAGE, "", "10 ms", i * 8, i * 8 + 5));
    }
    spans.add(new Span(SpanType.OUTAGE, "", "20 ms", 900, 910));
    AnnotationLaneLayout lanes = lanes(spans.toArray(Span[]::new));
    assertThat(lanes.names()).containsExactly("outages");
    assertThat(lanes.bars()).hasSize(101);
  }

  @Property(tries = 300)
  void noLabelOfAnOutageCoversAnotherOutage(
      @ForAll @Size(min = 30, max = 60) List<@IntRange(min = 1, max = 12) Integer> steps) {
    List<Span> outages = new ArrayList<>();
    double at = 0;
    for (int step : steps) {
      outages.add(new Span(SpanType.OUTAGE, "", "99.9 ms", at, at + step));
      at += AnnotationLaneLayout.MIN_WIDTH + step;
    }
    AnnotationLaneLayout lanes = lanes(outages.toArray(Span[]::new));
    assertThat(lanes.count()).isOne();
    assertNothingIsCovered(lanes);
  }

  @Property(tries = 300)
  void nothingCoversAnythingElse(@ForAll("faults") List<Span> faults) {
    AnnotationLaneLayout lanes = lanes(faults.toArray(Span[]::new));
    assertThat(lanes.count()).isLessThanOrEqualTo(5);
    assertNothingIsCovered(lanes);
  }

  @Property(tries = 300)
  void everyFaultIsShown(@ForAll("faults") List<Span> faults) {
    List<Bar> bars = lanes(faults.toArray(Span[]::new)).bars();
    for (Span fault : faults) {
      assertThat(bars)
          .anyMatch(bar -> bar.span().from() <= fault.from() && fault.to() <= bar.span().to());
    }
  }

  @Test
  void compactLevelsShareACaptionUntilANameRepeats() {
    AnnotationLaneLayout lanes =
        levels(
            List.of(
                level("open", ""),
                level("utilisation", "zone a"),
                level("utilisation", "zone b"),
                level("queue", "zone b")));

    assertThat(lanes.names())
        .containsExactly("", "open", "utilisation", "", "utilisation", "queue");
    assertThat(lanes.captions())
        .containsExactly(
            new AnnotationLaneLayout.Caption(0, "open max 7 · utilisation max 7 (zone a)"),
            new AnnotationLaneLayout.Caption(
                3, "utilisation max 7 (zone b) · queue max 7 (zone b)"));
  }

  @Property(tries = 100, seed = "1")
  void noCaptionCoversACurveOrLosesANote(
      @ForAll @Size(min = 1, max = 15) List<@IntRange(min = 0, max = 100) Integer> lengths) {
    List<GaugeSparkline> curves = new ArrayList<>();
    for (int length : lengths) {
      curves.add(level("level" + length % 5, "x".repeat(length)));
    }
    AnnotationLaneLayout lanes = levels(curves);

    assertThat(lanes.gauges()).extracting(AnnotationLaneLayout.Gauge::curve).isEqualTo(curves);
    for (AnnotationLaneLayout.Gauge level : lanes.gauges()) {
      int last = level.lane() + (level.isCompact() ? 0 : AnnotationLaneLayout.LANES_PER_GAUGE - 1);
      assertThat(lanes.captions())
          .noneMatch(caption -> level.lane() <= caption.lane() && caption.lane() <= last)
          .allMatch(caption -> width(caption.text()) <= ChartStyle.PLOT_WIDTH);
      if (level.isCompact() || !level.curve().note().isEmpty()) {
        List<AnnotationLaneLayout.Caption> above =
            lanes.captions().stream().filter(caption -> caption.lane() < level.lane()).toList();
        assertThat(above.getLast().text())
            .contains(level.isCompact() ? level.curve().describe() : level.curve().note());
      }
    }
  }

  private static GaugeSparkline level(String name, String note) {
    return new GaugeSparkline(
        name, "7", List.of(new GaugeSparkline.Step(0, 9, 1)), List.of(), note);
  }

  private static AnnotationLaneLayout levels(List<GaugeSparkline> curves) {
    return AnnotationLaneLayout.of(
        List.of(), curves, curves.size(), AnnotationLaneLayoutTest::width);
  }

  @Provide
  Arbitrary<List<Span>> faults() {
    Arbitrary<Span> fault =
        Combinators.combine(
                Arbitraries.of("crash", "partition", "pause"),
                Arbitraries.integers().between(0, ChartStyle.PLOT_WIDTH),
                Arbitraries.integers().between(0, 150),
                Arbitraries.strings().alpha().ofLength(8))
            .as((kind, from, length, label) -> fault(kind + label, from, from + length));
    return fault.list().ofMaxSize(40);
  }

  private static void assertNothingIsCovered(AnnotationLaneLayout lanes) {
    for (Bar bar : lanes.bars()) {
      assertThat(left(bar)).isGreaterThanOrEqualTo(0);
      assertThat(right(bar))
          .isLessThanOrEqualTo(ChartStyle.PLOT_WIDTH + AnnotationLaneLayout.MIN_WIDTH);
      for (Bar other : lanes.bars()) {
        assertThat(bar == other || bar.lane() != other.lane() || isApart(bar, other))
            .as("%s and %s", bar, other)
            .isTrue();
      }
    }
  }

  private static AnnotationLaneLayout lanes(Span... spans) {
    List<Span> byTime = new ArrayList<>(List.of(spans));
    byTime.sort(Comparator.comparingDouble(Span::from));
    return AnnotationLaneLayout.of(byTime, List.of(), 0, AnnotationLaneLayoutTest::width);
  }

  private static Span leader(String node, long term, double from, double to) {
    return new Span(SpanType.LEADER, node, node + " (" + term + ")", from, to);
  }

  private static Span fault(String label, double from, double to) {
    return new Span(
        SpanType.FAULT,
        label.substring(0, Math.min(5, label.length())),
        label,
        from,
        Math.min(to, ChartStyle.PLOT_WIDTH));
  }

  private static double width(String text) {
    return LETTER * text.length();
  }

  private static boolean isApart(Bar bar, Bar other) {
    return right(bar) <= left(other) || right(other) <= left(bar);
  }

  private static double left(Bar bar) {
    return bar.text().isEmpty() ? bar.span().from() : Math.min(bar.span().from(), bar.textX());
  }

  private static double right(Bar bar) {
    return Math.max(bar.span().to(), bar.text().isEmpty() ? 0 : bar.textX() + width(bar.text()));
  }
}
