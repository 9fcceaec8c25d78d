package dev.faultline.simulation;

import dev.faultline.node.Machine;
import dev.faultline.workload.ScheduledOperationCounts;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The state of all servers' queues at one moment.
 *
 * @param slot when it was taken, in {@link ScheduledOperationCounts} time slots
 * @param waiting messages and jobs in all queues together
 * @param served messages and jobs that each server has taken from its queues so far
 * @param busy nanoseconds that each server has been busy so far
 */
record QueueBacklogSample(long slot, long waiting, List<Long> served, List<Long> busy) {
  /** The number of standard deviations from which a difference counts as more than noise. */
  private static final int DEVIATIONS = 4;

  /** A server that serves less than this share of its usual load is not fully back in service. */
  private static final double IN_SERVICE = 0.9;

  static QueueBacklogSample of(long slot, List<Machine<?>> servers) {
    return new QueueBacklogSample(
        slot,
        servers.stream().mapToLong(Machine::waiting).sum(),
        servers.stream().map(Machine::served).toList(),
        servers.stream().map(Machine::busyNanos).toList());
  }

  /** Returns whether the queues grew more than Poisson arrivals and equal service rates explain. */
  boolean hasGrownSince(QueueBacklogSample earlier) {
    long growth = waiting - earlier.waiting;
    return growth > 0 && growth > DEVIATIONS * StrictMath.sqrt(2.0 * servedSince(earlier) + growth);
  }

  /** Returns whether any server served significantly less than in an interval of another run. */
  boolean servedLessThan(
      QueueBacklogSample earlier, QueueBacklogSample other, QueueBacklogSample otherEarlier) {
    return IntStream.range(0, served.size())
        .anyMatch(server -> {
          double here = (double) servedSince(earlier, server);
          double there = (double) other.servedSince(otherEarlier, server);
          return here < IN_SERVICE * there - DEVIATIONS * StrictMath.sqrt(here + there);
        });
  }

  /** Returns the number of requests enqueued since an earlier sample. */
  long arrivedSince(QueueBacklogSample earlier) {
    return servedSince(earlier) + waiting - earlier.waiting;
  }

  /**
   * Estimates how many requests the servers could have served since an earlier sample if never
   * idle. A server that served nothing is assumed to be as fast as the fastest.
   */
  double capacitySince(QueueBacklogSample earlier) {
    double nanos = (double) (slot - earlier.slot) * ScheduledOperationCounts.SLOT_NANOS;
    double[] each = new double[served.size()];
    for (int server = 0; server < each.length; server++) {
      long worked = busy.get(server) - earlier.busy.get(server);
      each[server] =
          worked <= 0 ? 0 : nanos * (double) servedSince(earlier, server) / (double) worked;
    }
    double fastest = Arrays.stream(each).max().orElse(0);
    return Arrays.stream(each).map(capacity -> capacity > 0 ? capacity : fastest).sum();
  }

  /** Returns whether capacity after {@code middle} is significantly higher than before it. */
  boolean hasSpedUp(QueueBacklogSample start, QueueBacklogSample middle) {
    double then = middle.capacitySince(start) / (double) (middle.slot - start.slot);
    double now = capacitySince(middle) / (double) (slot - middle.slot);
    double error =
        StrictMath.sqrt(1 / (double) middle.servedSince(start) + 1 / (double) servedSince(middle));
    return now > then * (1 + DEVIATIONS * error);
  }

  private long servedSince(QueueBacklogSample earlier) {
    return IntStream.range(0, served.size())
        .mapToLong(server -> servedSince(earlier, server))
        .sum();
  }

  /** Returns what a server served since an earlier sample; at least 0, as restarts reset counts. */
  private long servedSince(QueueBacklogSample earlier, int server) {
    return Math.max(0, served.get(server) - earlier.served.get(server));
  }
}
