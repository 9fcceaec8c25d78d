package dev.faultline.protocols.balancer.policy;

import java.time.Duration;
import java.util.List;

/**
 * Finagle's peak EWMA: of two random servers, picks the one with the lower latency × (active
 * requests + 1). The average jumps to each peak and then decays, even without new samples, so that
 * a server that was slow is tried again.
 */
final class PeakEwma implements Policy {
  /** The latency assumed until a server's first response; it exceeds any measured latency. */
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
    int index = pick.random().nextInt(hosts.size());
    Host one = hosts.get(index);
    Host other = hosts.get((index + pick.random().nextInt(1, hosts.size())) % hosts.size());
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
