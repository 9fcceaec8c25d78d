package dev.faultline.work;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The load on the workers of a server or a group of servers, from the end of the warm-up to the end
 * of the fault phase. For a group, counts are sums and the other values are means per server.
 *
 * @param name the name of the server or group
 * @param utilisation the fraction of time in which workers were busy, in [0, 1]
 * @param meanQueue the time-averaged queue length
 * @param longestQueue the maximum queue length at any one server
 * @param atLeast at index k, the fraction of time with at least k jobs queued or running; up to the
 *     observed maximum, and at most 64
 * @param overTime one slice per window of the fault phase, including the warm-up
 */
public record ServerLoad(
    String name,
    long workers,
    Requests requests,
    double utilisation,
    double meanQueue,
    long longestQueue,
    List<Double> atLeast,
    List<Slice> overTime) {
  /**
   * Counts of jobs by outcome.
   *
   * @param shed jobs rejected, or dropped from the queue
   * @param lost jobs lost in a crash
   * @param begun jobs that a worker started
   * @param delayed started jobs that had to queue first
   * @param waitedNanos the total queueing time of started jobs
   * @param cancelled queued jobs that their senders withdrew; these do not count as shed
   */
  public record Requests(
      long arrived,
      long served,
      long shed,
      long lost,
      long begun,
      long delayed,
      double waitedNanos,
      long cancelled) {

    private Requests plus(Requests other) {
      return new Requests(
          arrived + other.arrived,
          served + other.served,
          shed + other.shed,
          lost + other.lost,
          begun + other.begun,
          delayed + other.delayed,
          waitedNanos + other.waitedNanos,
          cancelled + other.cancelled);
    }
  }

  /**
   * The load in one time window. For a group, means are over the servers that were up.
   *
   * @param up the fraction of the window in which the server was up
   */
  public record Slice(long arrived, double utilisation, double meanQueue, double up) {}

  public ServerLoad {
    atLeast = List.copyOf(atLeast);
    overTime = List.copyOf(overTime);
  }

  /**
   * Returns the load of a group.
   *
   * @param servers at least one, all of the same run
   */
  public static ServerLoad together(String name, List<ServerLoad> servers) {
    int places = servers.stream().mapToInt(server -> server.atLeast.size()).max().orElseThrow();
    return new ServerLoad(
        name,
        servers.stream().mapToLong(ServerLoad::workers).sum(),
        servers.stream().map(ServerLoad::requests).reduce(Requests::plus).orElseThrow(),
        mean(servers, ServerLoad::utilisation),
        mean(servers, ServerLoad::meanQueue),
        servers.stream().mapToLong(ServerLoad::longestQueue).max().orElseThrow(),
        IntStream.range(0, places)
            .mapToObj(jobs -> mean(servers, server -> server.shareWithAtLeast(jobs)))
            .toList(),
        IntStream.range(0, servers.getFirst().overTime.size())
            .mapToObj(window -> slice(servers, window))
            .toList());
  }

  private static Slice slice(List<ServerLoad> servers, int window) {
    List<Slice> slices = servers.stream().map(server -> server.overTime.get(window)).toList();
    double up = mean(slices, Slice::up);
    return new Slice(
        slices.stream().mapToLong(Slice::arrived).sum(),
        up == 0 ? 0 : Math.min(1, mean(slices, Slice::utilisation) / up),
        up == 0 ? 0 : mean(slices, Slice::meanQueue) / up,
        up);
  }

  /** Returns a mean, summed in list order because stream summation may differ between JDKs. */
  private static <T> double mean(List<T> all, ToDoubleFunction<T> measure) {
    double sum = 0;
    for (T each : all) {
      sum += measure.applyAsDouble(each);
    }
    return sum / all.size();
  }

  /** Returns the fraction of time with at least {@code jobs} jobs present, for up to 64 jobs. */
  public double shareWithAtLeast(int jobs) {
    return jobs < atLeast.size() ? atLeast.get(jobs) : 0;
  }
}
