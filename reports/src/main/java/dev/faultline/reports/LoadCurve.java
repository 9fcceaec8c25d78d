package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One measure of a group of servers over time: the requests of all, or what an average one had.
 *
 * @param values one for each window
 * @param worst the curve of a server that had far more than the average one
 */
public record LoadCurve(
    String name, LoadMeasure measure, List<Double> values, Optional<LoadCurve> worst) {
  private static final int MOST_GROUPS = 4;

  /** A server stands out that has so many times the average. */
  private static final double FAR_MORE = 1.5;

  /** Half a request waiting, or workers busy half of their time: less than that troubles nobody. */
  private static final double NOTABLE = 0.5;

  /** The curves of all servers as one group; none without workers. */
  public static List<LoadCurve> ofAll(RunResult result) {
    List<ServerLoad> servers = result.readings().servers();
    return servers.isEmpty()
        ? List.of()
        : of(ServerLoad.together("servers", servers), servers, result);
  }

  /** Those of all servers, and then those of the first few groups that are a part of them. */
  public static List<LoadCurve> ofGroups(RunResult result) {
    return Stream.concat(
            ofAll(result).stream(),
            result.readings().parts().stream()
                .limit(MOST_GROUPS)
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
                server.sum() > FAR_MORE * sum() && server.sum() >= NOTABLE * values.size()));
  }

  private double sum() {
    return values.stream().reduce(0.0, Double::sum);
  }

  /** The greatest value, of the worst server too. */
  double greatest() {
    return values.stream().reduce(worst.map(LoadCurve::greatest).orElse(0.0), Math::max);
  }

  /** Is there nothing to see: a queue in which hardly anything ever waited? */
  public boolean isBlank() {
    return measure == LoadMeasure.QUEUE && greatest() <= NOTABLE;
  }

  /** Whose it is. */
  public String whose() {
    return measure == LoadMeasure.REQUESTS ? name + " together" : "mean of " + name + " while up";
  }
}
