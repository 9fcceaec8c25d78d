package dev.faultline.work;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * What the workers of a server, or of a group of servers, had to do between the warm-up and the end
 * of the fault phase. Of a group, counts are sums and the rest is that of an average server.
 *
 * @param name of the server or the group
 * @param utilisation the share of their time in which workers had a job, in [0, 1]
 * @param meanQueue how many jobs waited, on average over time
 * @param longestQueue how many waited at one server at most
 * @param atLeast at place k, the share of the time in which k jobs or more were there, waiting or
 *     worked on; up to the most that there were, or to 64
 * @param overTime one for each window of the fault phase, the warm-up included
 */
@API(status = API.Status.STABLE)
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
   * How often what happened to jobs.
   *
   * @param shed rejected, or dropped from the queue
   * @param lost in a crash
   * @param begun taken up by a worker
   * @param delayed those of them that had waited
   * @param waitedNanos how long, taken together
   * @param cancelled withdrawn by their senders while they waited; these do not count as shed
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
    /** Where none was cancelled. */
    public Requests(
        long arrived,
        long served,
        long shed,
        long lost,
        long begun,
        long delayed,
        double waitedNanos) {
      this(arrived, served, shed, lost, begun, delayed, waitedNanos, 0);
    }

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
   * The same measures for one window; of a group, the average is over the servers that were up.
   *
   * @param up the share of the window in which the server was not down
   */
  public record Slice(long arrived, double utilisation, double meanQueue, double up) {
    /** Without a crash. */
    public Slice(long arrived, double utilisation, double meanQueue) {
      this(arrived, utilisation, meanQueue, 1);
    }
  }

  public ServerLoad {
    atLeast = List.copyOf(atLeast);
    overTime = List.copyOf(overTime);
  }

  /**
   * The load of a group.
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

  /** Added in order: how a stream adds doubles is left to each JDK. */
  private static <T> double mean(List<T> all, ToDoubleFunction<T> measure) {
    double sum = 0;
    for (T each : all) {
      sum += measure.applyAsDouble(each);
    }
    return sum / all.size();
  }

  /** The share of the time in which so many jobs or more were there; {@code jobs} is at most 64. */
  public double shareWithAtLeast(int jobs) {
    return jobs < atLeast.size() ? atLeast.get(jobs) : 0;
  }
}
