package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.ObservedLog.Placement;
import java.util.List;
import java.util.stream.Stream;

/** What is wrong with a log, and the operations that show it, in the order of the message. */
record KafkaAnomaly(ViolationMessage message, List<Operation> operations) {
  /**
   * Creates an anomaly.
   *
   * @param signature what all anomalies of its kind have in common
   */
  static KafkaAnomaly of(String signature, String text, Operation... operations) {
    return new KafkaAnomaly(
        ViolationMessage.withSignature(signature, "%s", text),
        Stream.of(operations).distinct().toList());
  }

  /** Returns a phrase such as "message 3 at offset 5". */
  static String entry(Placement placement) {
    return message(placement.msg()) + " at offset " + placement.offset();
  }

  static String message(String json) {
    return "message " + Json.excerpt(json);
  }

  static String key(ObservedLog log) {
    return "key " + Json.excerpt(log.key());
  }

  /** Returns a clause such as "c1 polled message 3 at offset 5". */
  static String observation(Placement placement) {
    Operation operation = placement.operation();
    return operation.operation() instanceof Send
        ? operation.client()
            + " got offset "
            + placement.offset()
            + " for "
            + message(placement.msg())
        : operation.client() + " polled " + entry(placement);
  }
}
