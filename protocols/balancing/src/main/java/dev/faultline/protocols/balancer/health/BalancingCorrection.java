package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of load balancing. */
public enum BalancingCorrection implements Correction {
  MAX_FAILS_EJECTION_ENDS_ON_TIME(
      Semantics.V2,
      "A host that was ejected for `maxFails` returns when its ejection time ends, not at the next interval of outlier detection."),
  SLOW_START_HAS_A_QUOTA(
      Semantics.V2,
      "A host in slow start gets no more than its share of the requests, even from a load-aware policy; policies that hash keys are exempt."),
  PROBE_INTERVAL_FOLLOWS_THE_PROBE(
      Semantics.V4,
      "The interval of a health check starts when a probe ends, as in Envoy, so its timeout may exceed the interval (`fixedRate: true` restores the former timing)."),
  BALANCERS_PROBE_EACH_OTHER(
      Semantics.V4,
      "With zone-aware routing and health checks, balancers probe each other, so the servers in a dead balancer's zone get requests from the others.");

  private final Semantics since;
  private final String description;

  BalancingCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
