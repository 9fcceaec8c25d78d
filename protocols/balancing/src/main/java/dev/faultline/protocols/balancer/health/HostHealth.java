package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HealthFact.HostsOut;
import dev.faultline.protocols.balancer.policy.Host;

/** One node's record of which hosts are out of rotation and why, and which are in slow start. */
final class HostHealth {
  private final Context<?> context;
  private final String gaugeName;
  private final Runnable changed;
  private final SlowStart slowStart;

  /** For each host index, a bit mask of the reasons why the host is out of rotation. */
  private final byte[] reasons;

  private int excludedCount;

  /** A reason why a host is out of rotation. Several may apply at once. */
  enum Reason {
    UNHEALTHY(1),
    DRAINING(2),
    EJECTED(4),
    /** Set by nginx's passive checks, which have no panic mode. */
    UNAVAILABLE(8);
    private final int bit;

    Reason(int bit) {
      this.bit = bit;
    }
  }

  HostHealth(Context<?> context, Cluster cluster, int hosts, Runnable changed) {
    this.context = context;
    this.gaugeName = cluster.name() + "Out";
    this.changed = changed;
    this.reasons = new byte[hosts];
    this.slowStart = new SlowStart(context, cluster.health().slowStart(), hosts, changed);
  }

  boolean isAvailable(Host host) {
    return reasons[host.index()] == 0;
  }

  boolean is(Host host, Reason reason) {
    return (reasons[host.index()] & reason.bit) != 0;
  }

  /** Returns the fraction of its normal traffic that a host gets in slow start, in (0, 1]. */
  double slowStartFactor(Host host) {
    return slowStart.slowStartFactor(host);
  }

  void set(Host host, Reason reason, boolean applies) {
    boolean wasAvailable = isAvailable(host);
    int others = reasons[host.index()] & ~reason.bit;
    reasons[host.index()] = (byte) (applies ? others | reason.bit : others);
    if (wasAvailable != isAvailable(host)) {
      excludedCount += wasAvailable ? 1 : -1;
      context.report(new HostsOut(gaugeName, excludedCount));
      if (!wasAvailable) {
        slowStart.begin(host);
      }
    }
    changed.run();
  }
}
