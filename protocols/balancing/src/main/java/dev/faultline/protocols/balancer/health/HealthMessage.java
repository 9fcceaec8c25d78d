package dev.faultline.protocols.balancer.health;

/** What nodes tell each other about their health. */
public sealed interface HealthMessage {
  /** A health check. */
  record Probe(long round) implements HealthMessage {}

  /** The host is up; one that is draining wants no more requests. */
  record ProbeReply(long round, boolean draining) implements HealthMessage {}

  /** The host answers a probe with an error, or its machine refuses it. */
  record ProbeFailed(long round) implements HealthMessage {}

  /** The operator has a host drain, or serve again. Later orders have higher numbers. */
  record SetDraining(long order, boolean draining) implements HealthMessage {}

  /** The host is drained, or serves again. */
  record OrderDone(long order) implements HealthMessage {}
}
