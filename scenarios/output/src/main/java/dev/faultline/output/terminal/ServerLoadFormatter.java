package dev.faultline.output.terminal;

import dev.faultline.history.RunMeasurements;
import dev.faultline.reports.LoadMeasure;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.work.ServerLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Formats the server load: the total, each group, and the busiest server. */
final class ServerLoadFormatter {
  private static final int SHOWN_GROUPS = 4;

  private ServerLoadFormatter() {}

  /** Returns the lines about server load; none if no server has workers. */
  static List<String> of(RunResult result) {
    RunMeasurements readings = result.readings();
    List<ServerLoad> servers = readings.servers();
    List<ServerLoad> parts = readings.parts();
    List<ServerLoad> shown = new ArrayList<>();
    if (servers.size() > 1) {
      shown.add(ServerLoad.together("all " + NumberFormats.count(servers.size()), servers));
      parts.stream().limit(SHOWN_GROUPS).forEach(shown::add);
    }
    String rank = shown.isEmpty() ? "" : "busiest ";
    servers.stream()
        .max(
            Comparator.comparingLong((ServerLoad server) ->
                    Math.round(100 * whileUp(server.utilisation(), server, result)))
                .thenComparingDouble(server -> whileUp(server.meanQueue(), server, result)))
        .ifPresent(server -> shown.add(ServerLoad.together(rank + server.name(), List.of(server))));
    int width = shown.stream().mapToInt(load -> load.name().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    shown.forEach(load -> lines.add(Rows.pad(load.name(), width + 2) + words(load, result)));
    if (parts.size() > SHOWN_GROUPS) {
      lines.add("and " + NumberFormats.count(parts.size() - SHOWN_GROUPS, "more group"));
    }
    return lines;
  }

  /** Leaves out downtime, which would understate the load on the servers that remain. */
  private static String words(ServerLoad load, RunResult result) {
    double up = LoadMeasure.shareUp(load, result);
    if (up == 0) {
      return "down throughout";
    }
    ServerLoad.Requests requests = load.requests();
    return LoadMeasure.UTILISATION.print(Math.min(1, load.utilisation() / up))
        + (up < 1 ? " busy while up" : " busy")
        + " · queue "
        + LoadMeasure.QUEUE.print(load.meanQueue() / up)
        + ", max "
        + NumberFormats.count(load.longestQueue())
        + " · "
        + NumberFormats.count(requests.arrived(), "request")
        + ifAny(requests.shed(), "shed")
        + ifAny(requests.cancelled(), "cancelled")
        + ifAny(requests.lost(), "lost");
  }

  private static String ifAny(long count, String what) {
    return count == 0 ? "" : ", " + NumberFormats.count(count) + " " + what;
  }

  private static double whileUp(double mean, ServerLoad load, RunResult result) {
    double up = LoadMeasure.shareUp(load, result);
    return up == 0 ? -1 : mean / up;
  }
}
