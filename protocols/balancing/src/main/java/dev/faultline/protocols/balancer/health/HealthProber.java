package dev.faultline.protocols.balancer.health;

import dev.faultline.values.NodeId;

/** Sends probes and tracks their timeouts. A host has at most one open probe. */
interface HealthProber {
  /** Probes immediately, because a restarted node has no health information. */
  void start();

  /** Closes a host's open probe; returns false if the round does not match an open probe. */
  boolean end(NodeId host, long round);
}
