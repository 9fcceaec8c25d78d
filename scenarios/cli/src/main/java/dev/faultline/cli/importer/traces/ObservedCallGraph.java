package dev.faultline.cli.importer.traces;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;

/**
 * The call graph that a file of traces shows. Its names are valid in a scenario, every call names
 * one of its endpoints, and no endpoint reaches itself.
 *
 * @param services the endpoints of each service
 * @param routes the share of the entering requests for each {@code service/endpoint}
 * @param requestsPerSecond the rate of the requests in the file, which sampling makes lower than
 *     the real rate; empty if the file does not show one
 * @param warnings what was left out or changed, one line each
 */
public record ObservedCallGraph(
    SortedMap<String, SortedMap<String, Endpoint>> services,
    SortedMap<String, Double> routes,
    OptionalDouble requestsPerSecond,
    List<String> warnings) {

  /**
   * What the requests to an endpoint did. Self time is the time in which no call was open.
   *
   * @param errorShare the share of requests that failed although none of their calls did
   * @param steps one after the other; the calls of one step are made at once
   */
  public record Endpoint(
      Duration selfMedian,
      Duration selfP99,
      double errorShare,
      int samples,
      List<List<Call>> steps,
      boolean isDatabase) {}

  /**
   * The calls of a request to one endpoint; on average there are {@code times × probability}.
   *
   * @param times 1 to 1000
   * @param probability of each of these calls
   * @param isConcurrent whether the repetitions overlap each other
   */
  public record Call(
      String service, String endpoint, int times, double probability, boolean isConcurrent) {}
}
