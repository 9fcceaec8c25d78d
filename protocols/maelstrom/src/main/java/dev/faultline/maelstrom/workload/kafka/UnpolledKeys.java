package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys whose highest acknowledged offset has not been polled yet. */
final class UnpolledKeys {
  private final Map<String, Long> highestSent = new LinkedHashMap<>();

  void sent(long key, long offset) {
    highestSent.merge(Long.toString(key), offset, Math::max);
  }

  void polled(Polled result) {
    for (Batch batch : result.batches()) {
      Long sent = highestSent.get(batch.key());
      if (sent != null && sent <= batch.highestOffset()) {
        highestSent.remove(batch.key());
      }
    }
  }

  boolean isEmpty() {
    return highestSent.isEmpty();
  }

  List<Long> keys() {
    return highestSent.keySet().stream().map(Long::valueOf).toList();
  }
}
