package dev.faultline.protocols.kafka.metadata;

import dev.faultline.values.NodeId;

/**
 * The registration of one incarnation of a broker (KIP-631).
 *
 * @param epoch the metadata version that registered it
 */
public record BrokerRegistration(NodeId broker, long incarnation, long epoch, Status status) {
  /** Only an active broker can become a leader or join an ISR. */
  public enum Status {
    FENCED,
    ACTIVE,
    SHUTTING_DOWN
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }

  public boolean isFenced() {
    return status == Status.FENCED;
  }

  public BrokerRegistration with(Status other) {
    return new BrokerRegistration(broker, incarnation, epoch, other);
  }
}
