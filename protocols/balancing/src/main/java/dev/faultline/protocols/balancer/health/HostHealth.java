package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HealthFact.HostsOut;
import dev.faultline.protocols.balancer.policy.Host;

/** What one node believes of its hosts: which are out, why, and how warm the others are. */
final class HostHealth {
  private final Context<?> context;
  private final String level;
  private final Runnable changed;
  private final SlowStart slowStart;

  /** By the index of the host, a bit for each reason. */
  private final byte[] reasons;

  private int out;

  /** Why a host is out; there may be several. */
  enum Reason {
    UNHEALTHY(1),
    DRAINING(2),
    EJECTED(4),
    /** By nginx's passive checks, which have no panic mode. */
    UNAVAILABLE(8);
    private final int bit;

    Reason(int bit) {
      this.bit = bit;
    }
  }

  HostHealth(Context<?> context, Cluster cluster, int hosts, Runnable changed) {
    this.context = context;
    this.level = cluster.name() + "Out";
    this.changed = changed;
    this.reasons = new byte[hosts];
    this.slowStart = new SlowStart(context, cluster.health().slowStart(), hosts, changed);
  }

  boolean isIn(Host host) {
    return reasons[host.index()] == 0;
  }

  boolean is(Host host, Reason reason) {
    return (reasons[host.index()] & reason.bit) != 0;
  }

  /** The part of its share that a host gets while it is in; above 0, at most 1. */
  double warmth(Host host) {
    return slowStart.warmth(host);
  }

  void set(Host host, Reason reason, boolean applies) {
    boolean wasIn = isIn(host);
    int others = reasons[host.index()] & ~reason.bit;
    reasons[host.index()] = (byte) (applies ? others | reason.bit : others);
    if (wasIn != isIn(host)) {
      out += wasIn ? 1 : -1;
      context.report(new HostsOut(level, out));
      if (!wasIn) {
        slowStart.begin(host);
      }
    }
    changed.run();
  }
}
