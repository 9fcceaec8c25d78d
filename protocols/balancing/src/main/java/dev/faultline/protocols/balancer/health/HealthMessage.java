package dev.faultline.protocols.balancer.health;

/** The messages of health checking and draining. */
public sealed interface HealthMessage {
  record Probe(long round) implements HealthMessage {}

  /** The host is up. If it is draining, it should get no new requests. */
  record ProbeReply(long round, boolean draining) implements HealthMessage {}

  /** The host answers a probe with an error, or its machine refuses it. */
  record ProbeFailed(long round) implements HealthMessage {}

  /** An admin command that starts or ends draining; {@code order} is its sequence number. */
  record SetDraining(long order, boolean draining) implements HealthMessage {}

  /** Acknowledges a {@link SetDraining}: the host is drained, or back in service. */
  record OrderDone(long order) implements HealthMessage {}
}
