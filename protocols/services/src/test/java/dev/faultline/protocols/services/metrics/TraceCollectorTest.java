package dev.faultline.protocols.services.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TraceCollectorTest {
  private static final NodeId POD = NodeId.of("api-1");

  private final TraceCollector collector = new TraceCollector();

  @Test
  void aTraceAppearsWhenItsRootEnds() {
    start(7, 1, 0, 10);
    start(7, 2, 1, 20);
    end(7, 2, 30, "connection reset");
    assertThat(collector.traces()).isEmpty();

    end(7, 1, 40, "");

    assertThat(collector.traces())
        .containsExactly(
            new SampledTrace(
                7, List.of(span(1, 0, 10, 40, ""), span(2, 1, 20, 30, "connection reset")), 0));
  }

  @Test
  void aSpanThatNeverEndsEndsWithItsParentButNotBeforeItsStart() {
    start(7, 1, 0, 0);
    start(7, 2, 1, 10);
    start(7, 3, 2, 20);
    end(7, 1, 50, "timed out");
    start(7, 4, 3, 60);

    assertThat(collector.traces().getFirst().spans())
        .endsWith(
            span(2, 1, 10, 50, "never ended"),
            span(3, 2, 20, 50, "never ended"),
            span(4, 3, 60, 60, "never ended"));
  }

  @Test
  void aSelectedTraceReceivesLateSpans() {
    request(7, 50, "timed out");
    start(7, 2, 1, 60);
    end(7, 2, 90, "");

    assertThat(collector.traces().getFirst().spans()).endsWith(span(2, 1, 60, 90, ""));
  }

  @Test
  void ignoresSpansOfUnknownTraces() {
    start(7, 2, 1, 0);
    end(7, 2, 10, "");

    assertThat(collector.traces()).isEmpty();
  }

  @Test
  void countsTheSpansBeyondTheLimit() {
    for (int id = 1; id <= TraceCollector.MAX_SPANS + 3; id++) {
      start(7, id, id == 1 ? 0 : 1, id);
    }
    end(7, TraceCollector.MAX_SPANS + 1, 5000, "");
    end(7, 1, 5000, "");

    assertThat(collector.traces().getFirst().spans()).hasSize(TraceCollector.MAX_SPANS);
    assertThat(collector.traces().getFirst().dropped()).isEqualTo(3);
  }

  @Test
  void keepsTheLowestIdsTheLowestFailedIdsAndTheSlowestSuccessesInOrderOfStart() {
    // Descending ids displace earlier selections; the failures are the slowest of all.
    for (int id = 1000; id >= 1; id--) {
      boolean fails = id > 500 && id <= 700;
      request(id, fails ? 9000 : id, fails ? "error response" : "");
    }

    List<Long> expected =
        Stream.of(
                LongStream.rangeClosed(1, TraceCollector.MAX_UNIFORM),
                LongStream.range(501, 501 + TraceCollector.MAX_FAILED),
                LongStream.range(1001 - TraceCollector.MAX_SLOWEST, 1001))
            .flatMap(LongStream::boxed)
            .toList();
    assertThat(collector.traces()).map(SampledTrace::id).isEqualTo(expected.reversed());
  }

  private void request(long trace, long nanos, String error) {
    start(trace, 1, 0, 0);
    end(trace, 1, nanos, error);
  }

  private void start(long trace, long id, long parent, long now) {
    collector.started(
        new Telemetry.SpanStarted(trace, id, parent, Span.Kind.SERVER, "api", "get"), POD, now);
  }

  private void end(long trace, long id, long now, String error) {
    collector.ended(new Telemetry.SpanEnded(trace, id, error), now);
  }

  private static Span span(long id, long parent, long start, long end, String error) {
    return new Span(id, parent, Span.Kind.SERVER, "api", POD, "get", start, end, error);
  }
}
