package dev.faultline.workload;

import dev.faultline.random.Distribution;
import dev.faultline.values.Capacity;
import dev.faultline.values.Durations;
import dev.faultline.values.Rate;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of the client workload.
 *
 * @param service the name of the service they use
 * @param clients how many, {@code c1} onwards; at least 1
 * @param rate operations per second of all clients together, as an open loop: each starts when it
 *     is scheduled or, if its client is busy, as soon as that client is free. Without it and
 *     without {@code arrivals} the loop is closed: a client starts the next operation when the last
 *     has ended
 * @param keys how many keys there are, and how often each is used
 * @param mix the share of each kind of operation, by its name
 * @param timeout when an open operation is given up and counts as unknown, and one that still waits
 *     for its client fails without having started; above 0
 * @param open how many operations a client has open at most; at least 1. A closed loop keeps so
 *     many open, or one where there is no limit
 * @param arrivals when operations are scheduled; empty for Poisson arrivals, or a closed loop
 * @param think how long a client of a closed loop waits before each operation
 * @param work the server-side service time of an operation; empty for the service's default
 */
public record WorkloadSettings(
    String service,
    int clients,
    Optional<Rate> rate,
    Keys keys,
    Map<String, Share> mix,
    Duration timeout,
    Capacity open,
    Optional<Arrivals> arrivals,
    Optional<Distribution> think,
    Optional<Distribution> work) {
  private static final int MAX_LOOPS = 1_000_000;

  public WorkloadSettings {
    Require.atLeast(1, "clients", clients);
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "timeout must be above 0, got " + Durations.format(timeout));
    }
    Require.atLeast(1, "open", open.most());
    requireOneLoop(rate, arrivals, think);
    if (rate.isEmpty()
        && arrivals.isEmpty()
        && !open.isUnlimited()
        && (long) clients * open.most() > MAX_LOOPS) {
      throw new IllegalArgumentException(
          "open: a closed loop must have at most 1000000 open operations in all, got "
              + open
              + " for each of "
              + clients
              + " clients");
    }
    if (arrivals.orElse(null) instanceof Arrivals.Bursts bursts) {
      bursts.requireTimeFor(rate.orElseThrow());
    }
    mix = Collections.unmodifiableSortedMap(new TreeMap<>(mix));
  }

  /** Creates a workload with one open operation per client: Poisson arrivals or a closed loop. */
  public WorkloadSettings(
      String service,
      int clients,
      Optional<Rate> rate,
      Keys keys,
      Map<String, Share> mix,
      Duration timeout) {
    this(
        service,
        clients,
        rate,
        keys,
        mix,
        timeout,
        Capacity.ONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static void requireOneLoop(
      Optional<Rate> rate, Optional<Arrivals> arrivals, Optional<Distribution> think) {
    if (arrivals.isPresent() && arrivals.get().needRate() && rate.isEmpty()) {
      throw new IllegalArgumentException(
          "arrivals: this arrival pattern also needs a rate, such as rate: 200/s");
    }
    if (think.isPresent() && (rate.isPresent() || arrivals.isPresent())) {
      throw new IllegalArgumentException(
          "think: a think time applies only to a closed loop; remove it, or remove 'rate' and 'arrivals'");
    }
  }

  /** Returns whether a client's next operation waits for a previous one to end. */
  public boolean isClosedLoop() {
    return rate.isEmpty() && arrivals.isEmpty();
  }

  /** Returns how many operations a closed loop keeps open in total; 0 for an open loop. */
  public int closedLoops() {
    return isClosedLoop() ? clients * (open.isUnlimited() ? 1 : open.most()) : 0;
  }

  /** Returns whether a client may have several operations open. */
  public boolean allowsSeveralOpen() {
    return open.most() > 1;
  }

  /** Returns a copy with this number of clients. */
  public WorkloadSettings withClients(int count) {
    return new WorkloadSettings(
        service, count, rate, keys, mix, timeout, open, arrivals, think, work);
  }

  /** Returns a copy with this limit on the open operations of a client. */
  public WorkloadSettings withOpen(Capacity most) {
    return new WorkloadSettings(
        service, clients, rate, keys, mix, timeout, most, arrivals, think, work);
  }

  /** Returns a copy that is an open loop with these arrivals. */
  public WorkloadSettings withArrivals(Optional<Rate> otherRate, Arrivals other) {
    return new WorkloadSettings(
        service,
        clients,
        otherRate,
        keys,
        mix,
        timeout,
        open,
        Optional.of(other),
        Optional.empty(),
        work);
  }

  /** Returns a copy with this distribution of service times. */
  public WorkloadSettings withWork(Distribution other) {
    return new WorkloadSettings(
        service, clients, rate, keys, mix, timeout, open, arrivals, think, Optional.of(other));
  }

  /**
   * The keys that operations use.
   *
   * @param count how many, {@code k1} onwards; at least 1
   */
  public record Keys(int count, Popularity distribution) {
    public Keys {
      Require.atLeast(1, "count", count);
    }

    /**
     * Returns whether keys never run out, which {@link Integer#MAX_VALUE} states. Three in four
     * writes then take a new key, and all other operations use the newest one.
     */
    public boolean isUnlimited() {
      return count == Integer.MAX_VALUE;
    }
  }

  /** How often each key is used. */
  public enum Popularity {
    /** All keys are used equally often. */
    UNIFORM,
    /** The k-th key is used in proportion to 1/k. */
    ZIPF,
    /** Half of the operations use {@code k1}, and the other keys share the rest equally. */
    HOT,
    /** Each write takes the next unused key, and reads use the k-th newest in proportion to 1/k. */
    SEQUENTIAL
  }
}
