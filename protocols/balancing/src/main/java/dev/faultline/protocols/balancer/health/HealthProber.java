package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** Sends probes and tracks their timeouts. A host has at most one open probe. */
interface HealthProber {
  /**
   * Returns a fixed-rate or fixed-delay prober, depending on the settings.
   *
   * @param timedOut receives each host whose probe timed out
   */
  static HealthProber of(
      Context<HealthMessage> context,
      CheckSettings settings,
      List<NodeId> hosts,
      Consumer<NodeId> timedOut) {
    return settings.hasFixedRate(context.semantics())
        ? new FixedRateProber(context, settings, hosts, timedOut)
        : new FixedDelayProber(context, settings, hosts, timedOut);
  }

  /** Probes immediately, because a restarted node has no health information. */
  void start();

  /** Closes a host's open probe; returns false if the round does not match an open probe. */
  boolean end(NodeId host, long round);
}
