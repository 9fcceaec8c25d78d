package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Sent;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes operations for explanations, in phrases that follow a client's name. */
final class KafkaOperationDescriber {
  private static final int MAX_KEYS = 3;
  private static final int MAX_MESSAGES = 4;

  private KafkaOperationDescriber() {}

  static String describe(KafkaOperation operation, Optional<Object> result) {
    return switch (operation) {
      case Send(long key, long msg) ->
          result.orElse(null) instanceof Sent(long offset)
              ? "sent message " + msg + " to key " + key + " at offset " + offset
              : "asked to send message " + msg + " to key " + key;
      case Poll() ->
          result.orElse(null) instanceof Polled(List<Batch> batches)
              ? "polled " + batches(batches)
              : "asked to poll";
      case Assign(List<Long> keys) ->
          (result.isPresent() ? "assigned " : "asked to assign ") + keys(keys);
      case Rewind(List<Long> keys) -> "went to offset 0 of " + keys(keys);
      case Crash() -> "restarted";
    };
  }

  private static String keys(List<Long> keys) {
    return keys.isEmpty()
        ? "no key"
        : NumberFormats.plural(keys.size(), "key ", "keys ")
            + first(keys, MAX_KEYS, Object::toString, ", ");
  }

  private static String batches(List<Batch> batches) {
    return batches.isEmpty()
        ? "nothing"
        : first(batches, MAX_KEYS, KafkaOperationDescriber::batch, "; ");
  }

  private static String batch(Batch batch) {
    return "key "
        + Json.excerpt(batch.key())
        + ": "
        + first(
            batch.entries(),
            MAX_MESSAGES,
            entry -> Json.excerpt(entry.msg()) + " at offset " + entry.offset(),
            ", ");
  }

  private static <T> String first(
      List<T> items, int most, Function<T, String> format, String separator) {
    return items.stream().limit(most).map(format).collect(Collectors.joining(separator))
        + (items.size() > most ? separator + "…" : "");
  }
}
