package dev.faultline.family.services.page;

import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the parts of spans that determine the duration of a trace. As in Jaeger, it walks back from
 * the end of the root, and always descends into the child that finished last.
 */
final class CriticalPath {

  /** The children of each span; never iterated. */
  private final Map<Long, List<Span>> children = new HashMap<>();

  private final List<Segment> segments = new ArrayList<>();

  /** An interval in which a span itself, and none of its children, is on the critical path. */
  record Segment(long span, long from, long to) {}

  private CriticalPath() {}

  /** Returns the segments in order of time; together they cover the root span exactly. */
  static List<Segment> of(SampledTrace trace) {
    CriticalPath path = new CriticalPath();
    for (Span span : trace.spans()) {
      path.children.computeIfAbsent(span.parent(), parent -> new ArrayList<>()).add(span);
    }
    path.walk(trace.root(), trace.root().start(), trace.root().end());
    return List.copyOf(path.segments.reversed());
  }

  /** Adds the segments of a span, last first. A child is truncated to its parent's interval. */
  private void walk(Span span, long from, long to) {
    List<Span> lastFirst = new ArrayList<>(children.getOrDefault(span.id(), List.of()));
    // The attempt that wins a hedged call ends the others, which count only until it started.
    lastFirst.sort(
        Comparator.<Span>comparingLong(child -> -Math.min(child.end(), to))
            .thenComparing(Span::failed));
    long cursor = to;
    long lastEnd = Long.MIN_VALUE;
    for (Span child : lastFirst) {
      long start = Math.max(child.start(), from);
      long clipped = Math.min(child.end(), to);
      long end = clipped == lastEnd ? cursor : clipped;
      if (start < end && end <= cursor) {
        lastEnd = clipped;
        add(span, end, cursor);
        walk(child, start, end);
        cursor = start;
      }
    }
    add(span, from, cursor);
  }

  private void add(Span span, long from, long to) {
    if (from < to) {
      segments.add(new Segment(span.id(), from, to));
    }
  }
}
