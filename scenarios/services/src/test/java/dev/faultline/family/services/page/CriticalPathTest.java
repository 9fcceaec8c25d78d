package dev.faultline.family.services.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.services.page.CriticalPath.Segment;
import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CriticalPathTest {
  private static final Span ROOT = span(1, 0, 0, 100);

  @Test
  void sequentialCallsAlternateWithTheirParent() {
    assertThat(path(ROOT, span(2, 1, 10, 40), span(3, 1, 40, 60), span(4, 1, 70, 100)))
        .containsExactly(
            new Segment(1, 0, 10),
            new Segment(2, 10, 40),
            new Segment(3, 40, 60),
            new Segment(1, 60, 70),
            new Segment(4, 70, 100));
  }

  @Test
  void ofParallelCallsOnlyTheLastToFinishCounts() {
    assertThat(path(ROOT, span(2, 1, 10, 50), span(3, 1, 20, 80), span(4, 2, 12, 18)))
        .containsExactly(new Segment(1, 0, 20), new Segment(3, 20, 80), new Segment(1, 80, 100));
  }

  @Test
  void theLoserOfAHedgedCallCountsOnlyUntilTheWinnerStarts() {
    Span loser =
        new Span(2, 1, Span.Kind.CLIENT, "api", NodeId.of("api-1"), "get", 10, 60, "cancelled");

    assertThat(path(ROOT, loser, span(3, 1, 10, 30), span(4, 1, 40, 60)))
        .containsExactly(
            new Segment(1, 0, 10),
            new Segment(2, 10, 40),
            new Segment(4, 40, 60),
            new Segment(1, 60, 100));
  }

  @Test
  void workAfterATimeoutIsCutOff() {
    assertThat(path(ROOT, span(2, 1, 0, 50), span(3, 2, 10, 300), span(4, 3, 60, 200)))
        .containsExactly(new Segment(2, 0, 10), new Segment(3, 10, 50), new Segment(1, 50, 100));
  }

  @Test
  void spansWithoutDurationHaveNoSegment() {
    assertThat(path(ROOT, span(2, 1, 30, 30))).containsExactly(new Segment(1, 0, 100));
    assertThat(path(span(1, 0, 5, 5))).isEmpty();
  }

  @Test
  void theSegmentsOfAnyTreeCoverTheRootExactly() {
    for (int tree = 0; tree < 200; tree++) {
      List<Span> spans = new ArrayList<>(List.of(ROOT));
      for (int id = 2; id < 12; id++) {
        long bits = Hash.combine(tree, id);
        long start = Math.floorMod(bits, 110);
        long end = start + Math.floorMod(bits >> 16, 60);
        spans.add(span(id, 1L + Math.floorMod(bits >> 32, id - 1), start, end));
      }
      long cursor = 0;
      for (Segment segment : CriticalPath.of(new SampledTrace(1, spans, 0))) {
        Span span = spans.get((int) segment.span() - 1);
        assertThat(segment.from()).isEqualTo(cursor).isGreaterThanOrEqualTo(span.start());
        assertThat(segment.to()).isGreaterThan(cursor).isLessThanOrEqualTo(span.end());
        cursor = segment.to();
      }
      assertThat(cursor).isEqualTo(ROOT.end());
    }
  }

  private static List<Segment> path(Span... spans) {
    return CriticalPath.of(new SampledTrace(1, List.of(spans), 0));
  }

  private static Span span(long id, long parent, long start, long end) {
    return new Span(id, parent, Span.Kind.SERVER, "api", NodeId.of("api-1"), "get", start, end, "");
  }
}
