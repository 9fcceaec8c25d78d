package dev.faultline.family.services.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import java.util.List;
import java.util.Optional;

/** The data of the service map; {@code reports/page/src/services/data.ts} documents each field. */
record CallGraphData(
    double window,
    List<Service> services,
    List<Edge> edges,
    Optional<List<Alert>> alerts,
    String traces) {

  record Service(String name, List<List<Long>> replicas) {}

  record Edge(
      String from,
      String to,
      List<Long> calls,
      List<Long> failed,
      List<Long> attempts,
      Totals totals) {}

  record Totals(long calls, long failed, long attempts) {}

  record Alert(String name, boolean pages, long from, long to) {}

  static CallGraphData of(CallGraphFigures figures, String traces) {
    return new CallGraphData(
        figures.windowNanos() / 1e3,
        figures.services().stream().map(CallGraphData::service).toList(),
        figures.edges().stream().map(CallGraphData::edge).toList(),
        figures.alerts().map(fired -> fired.stream().map(CallGraphData::alert).toList()),
        traces);
  }

  private static Service service(CallGraphFigures.ServiceFigures service) {
    return new Service(
        service.name(),
        service.replicas().stream()
            .map(pods -> List.of(micros(pods.time()), (long) pods.ready(), (long) pods.desired()))
            .toList());
  }

  private static Edge edge(CallGraphFigures.EdgeFigures figures) {
    CallStats calls = figures.calls();
    return new Edge(
        figures.edge().from(),
        figures.edge().to(),
        calls.callsPerWindow(),
        calls.failedPerWindow(),
        calls.attemptsPerWindow(),
        new Totals(calls.calls(), calls.failed(), calls.attempts()));
  }

  private static Alert alert(dev.faultline.protocols.services.callgraph.Alert alert) {
    return new Alert(alert.name(), alert.pages(), micros(alert.from()), micros(alert.to()));
  }
}
