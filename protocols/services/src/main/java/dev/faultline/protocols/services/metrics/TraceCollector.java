package dev.faultline.protocols.services.metrics;

import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeSet;

/**
 * Assembles traces from spans, and keeps a bounded selection: a uniform sample of all requests, a
 * uniform sample of the failed ones, and the slowest successful ones.
 */
final class TraceCollector {

  static final int MAX_UNIFORM = 100;
  static final int MAX_FAILED = 50;
  static final int MAX_SLOWEST = 20;
  static final int MAX_SPANS = 2000;

  /** Trace ids are hashes, so the lowest ones are a uniform sample. */
  private static final Comparator<Assembly> BY_ID = Comparator.comparingLong(trace -> trace.id);

  private final Selection uniform = new Selection(MAX_UNIFORM, BY_ID);
  private final Selection failed = new Selection(MAX_FAILED, BY_ID);
  private final Selection slowest =
      new Selection(
          MAX_SLOWEST,
          Comparator.comparingLong((Assembly trace) -> -trace.root().nanos()).thenComparing(BY_ID));

  /** The open and the selected traces; a selected one still receives its late spans. */
  private final Map<Long, Assembly> traces = new LinkedHashMap<>();

  private static final class Assembly {
    private final long id;
    private final SequencedMap<Long, Span> spans = new LinkedHashMap<>();
    private int dropped;
    private int selections;

    Assembly(long id) {
      this.id = id;
    }

    Span root() {
      return Objects.requireNonNull(spans.firstEntry()).getValue();
    }
  }

  /** Keeps the first traces in some order. */
  private final class Selection {
    private final int size;
    private final Comparator<Assembly> order;
    private final NavigableSet<Assembly> kept;

    Selection(int size, Comparator<Assembly> order) {
      this.size = size;
      this.order = order;
      this.kept = new TreeSet<>(order);
    }

    void offer(Assembly trace) {
      if (kept.size() == size && order.compare(trace, kept.last()) > 0) {
        return;
      }
      trace.selections++;
      kept.add(trace);
      if (kept.size() > size) {
        release(kept.removeLast());
      }
    }
  }

  /** Adds a span. Until it ends, it counts as abandoned: its process may die before then. */
  void started(Telemetry.SpanStarted span, NodeId node, long now) {
    if (span.parent() == 0) {
      traces.put(span.trace(), new Assembly(span.trace()));
    }
    Assembly trace = traces.get(span.trace());
    if (trace == null) {
      return;
    }
    if (trace.spans.size() == MAX_SPANS) {
      trace.dropped++;
      return;
    }
    trace.spans.put(
        span.id(),
        new Span(
            span.id(), span.parent(), span.kind(), span.service(), node, span.name(), now, -1, ""));
  }

  void ended(Telemetry.SpanEnded ended, long now) {
    Assembly trace = traces.get(ended.trace());
    Span open = trace == null ? null : trace.spans.get(ended.id());
    if (trace == null || open == null) {
      return;
    }
    trace.spans.put(open.id(), endedAt(open, now, ended.error()));
    if (open.parent() == 0) {
      trace.selections++;
      uniform.offer(trace);
      (ended.error().isEmpty() ? slowest : failed).offer(trace);
      release(trace);
    }
  }

  private static Span endedAt(Span span, long time, String error) {
    return new Span(
        span.id(),
        span.parent(),
        span.kind(),
        span.service(),
        span.node(),
        span.name(),
        span.start(),
        time,
        error);
  }

  private void release(Assembly trace) {
    if (--trace.selections == 0) {
      traces.remove(trace.id);
    }
  }

  /** Returns the selected traces in the order in which they started. */
  List<SampledTrace> traces() {
    return traces.values().stream()
        .filter(trace -> trace.selections > 0)
        .map(TraceCollector::completed)
        .toList();
  }

  /** Ends each span that never ended together with its parent, which comes before it. */
  private static SampledTrace completed(Assembly trace) {
    SequencedMap<Long, Span> spans = new LinkedHashMap<>();
    for (Span span : trace.spans.values()) {
      long parentEnd = spans.getOrDefault(span.parent(), span).end();
      spans.put(
          span.id(),
          span.end() >= 0 ? span : endedAt(span, Math.max(span.start(), parentEnd), "never ended"));
    }
    return new SampledTrace(trace.id, List.copyOf(spans.values()), trace.dropped);
  }
}
