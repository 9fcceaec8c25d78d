package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** Sends probes and keeps their timeouts. A host has at most one probe open. */
interface Prober {
  /**
   * The prober with the timing of these settings.
   *
   * @param timedOut gets each host whose probe was not answered in time
   */
  static Prober of(
      Context<HealthMessage> context,
      CheckSettings settings,
      List<NodeId> hosts,
      Consumer<NodeId> timedOut) {
    return settings.hasFixedRate(context.semantics())
        ? new FixedRateProber(context, settings, hosts, timedOut)
        : new FixedDelayProber(context, settings, hosts, timedOut);
  }

  /** Probes at once, because a node that has restarted knows nothing. */
  void start();

  /** Ends the open probe of a host; false where the result is of no open probe. */
  boolean end(NodeId host, long round);
}
