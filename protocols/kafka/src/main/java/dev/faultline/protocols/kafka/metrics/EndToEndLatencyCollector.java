package dev.faultline.protocols.kafka.metrics;

import dev.faultline.history.Latencies;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.EndToEndLatency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Measures the time from the send of a record until one group has first processed it. It keeps a
 * histogram, and the send times of only those records that the group has not processed.
 */
final class EndToEndLatencyCollector {
  /** A run without a recovery phase always ends with its latest records in transit. */
  private static final long IN_TRANSIT_NANOS = 1_000_000_000;

  private final Latencies latencies = Latencies.coarse();

  /** No figure depends on the order of this map. */
  private final Map<Data, Long> sentAt = new HashMap<>();

  /** Earlier records wait for the group to form, which says nothing about the running system. */
  private final long formedBy;

  EndToEndLatencyCollector(long formedBy) {
    this.formedBy = formedBy;
  }

  void sent(Data record, long time) {
    if (time >= formedBy) {
      sentAt.put(record, time);
    }
  }

  /** Notes that the records of a batch from one offset up to another were processed. */
  void processed(LogEntry entry, long from, long until, long time) {
    List<LogRecord> records = entry.batch().records();
    for (long offset = from; offset < until; offset++) {
      Long sent = sentAt.remove(records.get((int) (offset - entry.baseOffset())));
      if (sent != null) {
        latencies.add(time - sent);
      }
    }
  }

  /** Ends the measurement. An acknowledged record that was not processed counts with its age. */
  EndToEndLatency finish(Predicate<Data> isAcknowledged, long end) {
    long unprocessed = 0;
    long youngest = Long.MAX_VALUE;
    for (Map.Entry<Data, Long> waiting : sentAt.entrySet()) {
      long age = end - waiting.getValue();
      if (age >= IN_TRANSIT_NANOS && isAcknowledged.test(waiting.getKey())) {
        latencies.add(age);
        unprocessed++;
        youngest = Math.min(youngest, age);
      }
    }
    return new EndToEndLatency(
        latencies.count(),
        latencies.percentile(50),
        latencies.percentile(99),
        latencies.max(),
        unprocessed,
        youngest);
  }
}
