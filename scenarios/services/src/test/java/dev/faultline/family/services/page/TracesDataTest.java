package dev.faultline.family.services.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class TracesDataTest {

  @Test
  void spansAndTheCriticalPathAreRelativeToTheStartOfTheirTrace() {
    SampledTrace trace =
        new SampledTrace(1, List.of(span(70, 0, 100, 110, ""), span(90, 70, 102, 108, "")), 0);

    TracesData.Trace data = TracesData.of(List.of(trace), 10, NodeId::name).traces().getFirst();

    assertThat(data.start()).isEqualTo(100);
    assertThat(data.spans()).extracting(TracesData.Row::parent).containsExactly(-1, 0);
    assertThat(data.spans()).extracting(TracesData.Row::from).containsExactly(0L, 2L);
    assertThat(data.spans().getFirst().critical())
        .containsExactly(List.of(0L, 2L), List.of(8L, 10L));
    assertThat(data.spans().getLast().critical()).containsExactly(List.of(2L, 8L));
  }

  @Test
  void aSmallBudgetKeepsAFailedAndTheSlowestTrace() {
    List<SampledTrace> all =
        List.of(
            trace(10, 11, ""), trace(20, 29, ""), trace(30, 31, "reset"), trace(40, 41, "reset"));

    TracesData data = TracesData.of(all, 2, NodeId::name);

    assertThat(data.traces()).extracting(TracesData.Trace::start).containsExactly(20L, 30L);
    assertThat(data.omitted()).isEqualTo(2);
  }

  private static SampledTrace trace(long from, long to, String error) {
    return new SampledTrace(from, List.of(span(1, 0, from, to, error)), 0);
  }

  private static Span span(long id, long parent, long fromMicros, long toMicros, String error) {
    return new Span(
        id,
        parent,
        Span.Kind.SERVER,
        "api",
        NodeId.of("api-1"),
        "order",
        fromMicros * 1_000,
        toMicros * 1_000,
        error);
  }
}
