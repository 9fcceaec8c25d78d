package dev.faultline.protocols.services.metrics;

import dev.faultline.figures.FormattedMetricTable;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The tables of services and of edges, with only the worst rows if there are many. */
final class CallGraphTables {
  private static final int SHOWN = 12;

  private static final Comparator<CallStats> BY_FAILURES =
      Comparator.comparingDouble(calls -> perCall(calls.failed(), calls));

  private static final Comparator<ServiceFigures> SERVICE_SEVERITY =
      Comparator.comparing(ServiceFigures::calls, BY_FAILURES)
          .thenComparingLong(ServiceFigures::restarts)
          .thenComparingLong(service -> service.calls().p99());

  private static final Comparator<CallStats> EDGE_SEVERITY =
      BY_FAILURES
          .thenComparingDouble(calls -> perCall(calls.attempts(), calls))
          .thenComparingLong(CallStats::p99);

  private CallGraphTables() {}

  static List<FormattedMetricTable> of(CallGraphFigures figures) {
    FormattedMetricTable services =
        table(
            "services",
            List.of("calls", "availability", "p99", "ready pods", "restarts", "cores", "throttled"),
            figures.services(),
            SERVICE_SEVERITY,
            CallGraphTables::row);
    FormattedMetricTable edges =
        table(
            "edges",
            List.of("calls", "failed", "attempts per call", "p99"),
            figures.edges(),
            Comparator.comparing(EdgeFigures::calls, EDGE_SEVERITY),
            CallGraphTables::row);
    return figures.edges().isEmpty() ? List.of(services) : List.of(services, edges);
  }

  private static FormattedMetricTable.Row row(ServiceFigures service) {
    return new FormattedMetricTable.Row(
        service.name(),
        List.of(
            NumberFormats.count(service.calls().calls()),
            availability(service.calls()),
            p99(service.calls()),
            readyPods(service),
            NumberFormats.count(service.restarts()),
            small(service.meanCores()),
            small(100 * service.throttledShare()) + " %"));
  }

  private static FormattedMetricTable.Row row(EdgeFigures edge) {
    CallStats calls = edge.calls();
    return new FormattedMetricTable.Row(
        edge.edge().toString(),
        List.of(
            NumberFormats.count(calls.calls()),
            NumberFormats.count(calls.failed()),
            attemptsPerCall(calls),
            p99(calls)));
  }

  /** Keeps the order of the call graph, so that callers stay above their callees. */
  private static <T> FormattedMetricTable table(
      String heading,
      List<String> columns,
      List<T> all,
      Comparator<T> severity,
      Function<T, FormattedMetricTable.Row> row) {
    List<T> worst = all.stream().sorted(severity.reversed()).limit(SHOWN).toList();
    String note =
        "the worst "
            + SHOWN
            + " of "
            + NumberFormats.count(all.size())
            + " "
            + heading
            + "; --json has all";
    return new FormattedMetricTable(
        heading,
        columns,
        all.stream().filter(worst::contains).map(row).toList(),
        all.size() > SHOWN ? Optional.of(note) : Optional.empty());
  }

  private static double perCall(long count, CallStats calls) {
    return calls.calls() == 0 ? 0 : (double) count / (double) calls.calls();
  }

  private static String availability(CallStats calls) {
    return calls.calls() == 0
        ? FormattedMetricTable.NONE
        : NumberFormats.percent(perCall(calls.succeeded(), calls), Rounding.DOWN);
  }

  /** Rounds down, as the gate on this figure does in its message. */
  private static String attemptsPerCall(CallStats calls) {
    return calls.calls() == 0
        ? FormattedMetricTable.NONE
        : BigDecimal.valueOf(calls.attempts())
            .divide(BigDecimal.valueOf(calls.calls()), 2, RoundingMode.DOWN)
            .toPlainString();
  }

  private static String p99(CallStats calls) {
    return calls.succeeded() == 0 ? FormattedMetricTable.NONE : NumberFormats.duration(calls.p99());
  }

  private static String readyPods(ServiceFigures service) {
    return service.minReady() == service.maxReady()
        ? NumberFormats.count(service.minReady())
        : NumberFormats.count(service.minReady()) + "–" + NumberFormats.count(service.maxReady());
  }

  /** Formats a figure with two decimals, so that only zero reads as zero. */
  private static String small(double figure) {
    if (figure == 0) {
      return "0";
    }
    return figure < 0.01
        ? "< 0.01"
        : BigDecimal.valueOf(figure).setScale(2, RoundingMode.HALF_UP).toPlainString();
  }
}
