package dev.faultline.family.services.output;

import static dev.faultline.cli.terminal.FigureTable.GAP;
import static dev.faultline.cli.terminal.FigureTable.NONE;

import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.callgraph.CallStats;
import dev.faultline.cli.terminal.FigureTable;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;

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

  static void write(Rows rows, CallGraphFigures figures, Ink ink) {
    services(rows, figures.services(), ink);
    edges(rows, figures.edges(), ink);
  }

  private static void services(Rows rows, List<ServiceFigures> all, Ink ink) {
    new FigureTable<>(worst(all, SERVICE_SEVERITY))
        .column("calls", service -> NumberFormats.count(service.calls().calls()))
        .column("availability", service -> availability(service.calls()))
        .column("p99", service -> p99(service.calls()))
        .column("ready pods", CallGraphTables::readyPods)
        .column("restarts", service -> NumberFormats.count(service.restarts()))
        .column("cores", service -> small(service.meanCores()))
        .column("throttled", service -> small(100 * service.throttledShare()) + " %")
        .write(rows, ink, "services", service -> GAP + service.name());
    noteOmitted(rows, all.size(), "services");
  }

  private static void edges(Rows rows, List<EdgeFigures> all, Ink ink) {
    if (all.isEmpty()) {
      return;
    }
    new FigureTable<>(worst(all, Comparator.comparing(EdgeFigures::calls, EDGE_SEVERITY)))
        .column("calls", edge -> NumberFormats.count(edge.calls().calls()))
        .column("failed", edge -> NumberFormats.count(edge.calls().failed()))
        .column("attempts per call", edge -> attemptsPerCall(edge.calls()))
        .column("p99", edge -> p99(edge.calls()))
        .write(rows, ink, "edges", edge -> GAP + edge.edge());
    noteOmitted(rows, all.size(), "edges");
  }

  /** Keeps the order of the call graph, so that callers stay above their callees. */
  private static <T> List<T> worst(List<T> all, Comparator<T> severity) {
    List<T> worst = all.stream().sorted(severity.reversed()).limit(SHOWN).toList();
    return all.stream().filter(worst::contains).toList();
  }

  private static void noteOmitted(Rows rows, int count, String things) {
    if (count > SHOWN) {
      rows.row(
          "",
          "the worst "
              + SHOWN
              + " of "
              + NumberFormats.count(count)
              + " "
              + things
              + "; --json has all");
    }
  }

  private static double perCall(long count, CallStats calls) {
    return calls.calls() == 0 ? 0 : (double) count / (double) calls.calls();
  }

  private static String availability(CallStats calls) {
    return calls.calls() == 0
        ? NONE
        : NumberFormats.percent(perCall(calls.succeeded(), calls), Rounding.DOWN);
  }

  /** Rounds down, as the gate on this figure does in its message. */
  private static String attemptsPerCall(CallStats calls) {
    return calls.calls() == 0
        ? NONE
        : BigDecimal.valueOf(calls.attempts())
            .divide(BigDecimal.valueOf(calls.calls()), 2, RoundingMode.DOWN)
            .toPlainString();
  }

  private static String p99(CallStats calls) {
    return calls.succeeded() == 0 ? NONE : NumberFormats.duration(calls.p99());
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
