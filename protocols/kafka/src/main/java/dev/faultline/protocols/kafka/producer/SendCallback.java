package dev.faultline.protocols.kafka.producer;

/** Is told how the send of a record proceeds. */
@FunctionalInterface
public interface SendCallback {
  void completed(SendOutcome outcome);

  /** Receives Kafka's name for an error that delays the send, or that is about to end it. */
  default void error(String name) {}
}
