package dev.faultline.maelstrom.workload.kafka;

import java.util.List;

/** The results of {@link KafkaOperation}s. */
public sealed interface KafkaResult {
  /** The result of a send. */
  record Sent(long offset) implements KafkaResult {}

  /** The result of a poll, with a batch for each key that has messages. */
  record Polled(List<Batch> batches) implements KafkaResult {
    public Polled {
      batches = List.copyOf(batches);
    }
  }

  /** The result of the other operations. */
  record Done() implements KafkaResult {}

  /**
   * The messages of one key, in the order of the reply.
   *
   * @param from the offset that the client asked for; 0 if it did not ask for the key
   */
  record Batch(String key, long from, List<Entry> entries) {
    public Batch {
      entries = List.copyOf(entries);
    }

    long highestOffset() {
      return entries.stream().mapToLong(Entry::offset).max().orElseThrow();
    }
  }

  /** A message, as JSON text because a node may return any value, and its offset. */
  record Entry(long offset, String msg) {}
}
