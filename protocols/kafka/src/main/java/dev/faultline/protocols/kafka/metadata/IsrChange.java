package dev.faultline.protocols.kafka.metadata;

import dev.faultline.values.NodeId;
import java.util.List;

/** A leader's proposal for a new ISR, which is valid only in the epochs that it names. */
public record IsrChange(TopicPartition partition, int partitionEpoch, List<Replica> isr) {
  /** A replica, with the epoch of the broker whose log the leader has seen (KIP-903). */
  public record Replica(NodeId broker, long brokerEpoch) {}

  public IsrChange {
    isr = List.copyOf(isr);
  }

  public List<NodeId> brokers() {
    return isr.stream().map(Replica::broker).toList();
  }
}
