package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.util.List;

/** The operations of a client. Keys are numbers, which requests carry as strings. */
public sealed interface KafkaOperation {
  @About("Appends a message to the log of a key.")
  record Send(
      @Key @About("the key, a number") long key,
      @About("the message, a number that no other send to the key has") long msg)
      implements KafkaOperation {}

  @About("Reads the assigned keys from the client's positions, and commits the offsets it read.")
  record Poll() implements KafkaOperation {}

  @About("Chooses the keys to poll, and lists their committed offsets. New keys start at offset 0.")
  record Assign(@Key @About("the keys") List<Long> keys) implements KafkaOperation {
    public Assign {
      keys = List.copyOf(keys);
    }
  }

  @About("Chooses the keys to poll, all from offset 0, without a request.")
  record Rewind(@Key @About("the keys") List<Long> keys) implements KafkaOperation {
    public Rewind {
      keys = List.copyOf(keys);
    }
  }

  @About("Restarts the client, which forgets its keys and positions.")
  record Crash() implements KafkaOperation {}
}
