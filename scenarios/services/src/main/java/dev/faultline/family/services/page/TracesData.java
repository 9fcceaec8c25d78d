package dev.faultline.family.services.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The sampled traces of a run; {@code reports/page/src/services/data.ts} documents each field.
 *
 * @param omitted the number of traces that exceeded the page's size budget
 */
record TracesData(List<Trace> traces, int omitted) {

  /** The spans of all runs of a page; compressed, they take about a megabyte. */
  static final int MAX_SPANS = 60_000;

  record Trace(long start, List<Row> spans, int dropped) {}

  record Row(
      int parent,
      String kind,
      String service,
      String node,
      String name,
      long from,
      long to,
      String error,
      List<List<Long>> critical) {}

  /** Keeps traces until they have {@code maxSpans} spans, or just more. */
  static TracesData of(List<SampledTrace> all, int maxSpans, Function<NodeId, String> names) {
    List<Trace> kept = new ArrayList<>();
    int spans = 0;
    for (SampledTrace trace : byPriority(all)) {
      if (spans >= maxSpans) {
        break;
      }
      spans += trace.spans().size();
      kept.add(trace(trace, names));
    }
    kept.sort(Comparator.comparingLong(Trace::start));
    return new TracesData(kept, all.size() - kept.size());
  }

  /** Alternates between failed traces and the slowest successful ones, so that both are kept. */
  private static List<SampledTrace> byPriority(List<SampledTrace> all) {
    List<SampledTrace> failed = all.stream().filter(trace -> trace.root().failed()).toList();
    List<SampledTrace> slowest =
        all.stream()
            .filter(trace -> !trace.root().failed())
            .sorted(Comparator.comparingLong(trace -> -trace.root().nanos()))
            .toList();
    List<SampledTrace> ordered = new ArrayList<>();
    for (int i = 0; ordered.size() < all.size(); i++) {
      if (i < failed.size()) {
        ordered.add(failed.get(i));
      }
      if (i < slowest.size()) {
        ordered.add(slowest.get(i));
      }
    }
    return ordered;
  }

  private static Trace trace(SampledTrace trace, Function<NodeId, String> names) {
    long start = trace.root().start();
    Map<Long, List<List<Long>>> critical = new HashMap<>();
    for (CriticalPath.Segment segment : CriticalPath.of(trace)) {
      critical
          .computeIfAbsent(segment.span(), span -> new ArrayList<>())
          .add(List.of(micros(segment.from() - start), micros(segment.to() - start)));
    }
    Map<Long, Integer> indexes = new HashMap<>();
    List<Row> rows = new ArrayList<>();
    for (Span span : trace.spans()) {
      rows.add(
          new Row(
              indexes.getOrDefault(span.parent(), -1),
              span.kind().name().toLowerCase(Locale.ROOT),
              span.service(),
              names.apply(span.node()),
              span.name(),
              micros(span.start() - start),
              micros(span.end() - start),
              span.error(),
              critical.getOrDefault(span.id(), List.of())));
      indexes.put(span.id(), rows.size() - 1);
    }
    return new Trace(micros(start), rows, trace.dropped());
  }
}
