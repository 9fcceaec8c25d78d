package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The load on a group of servers over time: their total request rate, or their mean queue length or
 * utilisation.
 *
 * @param values one per time window
 * @param worst the curve of a server whose load was far above the mean, if there is one
 */
public record LoadCurve(
    String name, LoadMeasure measure, List<Double> values, Optional<LoadCurve> worst) {
  private static final int MAX_GROUPS = 4;

  /** A server is an outlier if its load exceeds the mean by this factor. */
  private static final double OUTLIER_FACTOR = 1.5;

  /** A mean queue length or a utilisation below this value is not worth showing. */
  private static final double MIN_NOTABLE = 0.5;

  /** Returns the load curves of all servers taken as one group; empty if no server has workers. */
  public static List<LoadCurve> ofAll(RunResult result) {
    List<ServerLoad> servers = result.readings().servers();
    return servers.isEmpty()
        ? List.of()
        : of(ServerLoad.together("servers", servers), servers, result);
  }

  /** Returns the load curves of all servers together, and then of the first few server groups. */
  public static List<LoadCurve> ofGroups(RunResult result) {
    return Stream.concat(
            ofAll(result).stream(),
            result.readings().parts().stream()
                .limit(MAX_GROUPS)
                .flatMap(group -> of(group, List.of(), result).stream()))
        .toList();
  }

  private static List<LoadCurve> of(ServerLoad group, List<ServerLoad> members, RunResult result) {
    return Arrays.stream(LoadMeasure.values())
        .map(measure -> of(group, measure, result).withWorstOf(members, result))
        .toList();
  }

  private static LoadCurve of(ServerLoad load, LoadMeasure measure, RunResult result) {
    List<Double> values = Arrays.stream(measure.overTime(load, result)).boxed().toList();
    return new LoadCurve(load.name(), measure, values, Optional.empty());
  }

  private LoadCurve withWorstOf(List<ServerLoad> members, RunResult result) {
    return new LoadCurve(
        name,
        measure,
        values,
        members.stream()
            .map(server -> of(server, measure, result))
            .max(Comparator.comparingDouble(LoadCurve::sum))
            .filter(server ->
                server.sum() > OUTLIER_FACTOR * sum()
                    && server.sum() >= MIN_NOTABLE * values.size()));
  }

  private double sum() {
    return values.stream().reduce(0.0, Double::sum);
  }

  /** Returns the maximum value, including the curve of the worst server. */
  double greatest() {
    return values.stream().reduce(worst.map(LoadCurve::greatest).orElse(0.0), Math::max);
  }

  /** Returns whether this is a queue that was almost always empty. */
  public boolean isBlank() {
    return measure == LoadMeasure.QUEUE && greatest() <= MIN_NOTABLE;
  }

  public String whose() {
    return measure == LoadMeasure.REQUESTS ? name + " together" : "mean of " + name + " while up";
  }
}
