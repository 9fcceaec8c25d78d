package dev.faultline.protocols.balancer.policy;

import java.time.Duration;
import java.util.List;

/**
 * Of two servers, the one with the lower latency times active requests plus one: Finagle's peak
 * EWMA. The average jumps to each peak and then fades, also while nothing is measured, so that a
 * server which was slow is tried again.
 */
final class PeakEwma implements Policy {
  /**
   * The latency of a server whose first answer is still awaited: more than any that is measured.
   */
  private static final double UNKNOWN_NANOS = 1e18;

  private final double decayNanos;
  private final long penaltyNanos;
  private final PerHost<Average> averages = new PerHost<>(Average::new);

  private final class Average {
    private double nanos;
    private long atNanos;

    double add(long latencyNanos, long now) {
      double kept = nanos <= latencyNanos ? 0 : StrictMath.exp((atNanos - now) / decayNanos);
      nanos = kept * nanos + (1 - kept) * latencyNanos;
      atNanos = now;
      return nanos;
    }
  }

  PeakEwma(Duration decay, Duration failurePenalty) {
    this.decayNanos = (double) decay.toNanos();
    this.penaltyNanos = failurePenalty.toNanos();
  }

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    if (hosts.size() == 1) {
      return hosts.getFirst();
    }
    int place = pick.random().nextInt(hosts.size());
    Host one = hosts.get(place);
    Host other = hosts.get((place + pick.random().nextInt(1, hosts.size())) % hosts.size());
    long now = pick.nowNanos();
    return cost(other, now) < cost(one, now) ? other : one;
  }

  private double cost(Host host, long now) {
    double latency = averages.of(host).add(0, now);
    return latency == 0 ? UNKNOWN_NANOS * host.active() : latency * (host.active() + 1);
  }

  @Override
  public void ended(Host host, Status status, long latencyNanos, long nowNanos) {
    long counted = status == Status.OK ? latencyNanos : Math.max(latencyNanos, penaltyNanos);
    averages.of(host).add(counted, nowNanos);
  }
}
