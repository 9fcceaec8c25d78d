package dev.faultline.protocols.kafka.log;

import java.util.random.RandomGenerator;

/** A producer id with its epoch (KIP-98). In transaction version 2 it identifies a transaction. */
public record ProducerEpoch(long id, int epoch) {
  /** Stands for a producer that is not idempotent. */
  public static final ProducerEpoch NONE = new ProducerEpoch(-1, -1);

  /** Draws a new id; Kafka hands them out from blocks that the controller reserves. */
  public static ProducerEpoch allocate(RandomGenerator random) {
    return new ProducerEpoch(random.nextLong(Long.MAX_VALUE), 0);
  }

  public boolean isNone() {
    return id < 0;
  }

  public ProducerEpoch bumped() {
    return new ProducerEpoch(id, epoch + 1);
  }
}
