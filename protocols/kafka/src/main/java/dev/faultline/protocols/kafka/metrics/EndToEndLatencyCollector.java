package dev.faultline.protocols.kafka.metrics;

import dev.faultline.history.Latencies;
import dev.faultline.protocols.kafka.history.RecordBitSet;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.EndToEndLatency;
import java.util.List;

/** Measures the time from the send of a record until one group has first processed it. */
final class EndToEndLatencyCollector {
  /** A run without a recovery phase always ends with its latest records in transit. */
  private static final long IN_TRANSIT_NANOS = 1_000_000_000;

  /** A start-up is extended by this much, because merging histograms for each record is slow. */
  private static final long START_UP_STEP_NANOS = 20_000_000;

  private final Latencies startUp = Latencies.coarse();
  private final Latencies latencies = Latencies.coarse();
  private final RecordBitSet processed = new RecordBitSet();
  private final TopicMetricCollector topic;
  private final long warmUp;
  private final long duration;
  private long startUpUntil;

  EndToEndLatencyCollector(TopicMetricCollector topic, long warmUp, long duration) {
    this.topic = topic;
    this.warmUp = warmUp;
    this.duration = duration;
  }

  /** Leaves out the records that have been processed so far. */
  void clear() {
    startUp.clear();
    latencies.clear();
  }

  /** Counts the records that have been processed so far as those of the group's start-up. */
  void extendStartUp(long time) {
    if (latencies.count() > 0) {
      startUp.addAll(latencies);
      latencies.clear();
    }
    startUpUntil = time + START_UP_STEP_NANOS;
  }

  /** Returns the latency without the records of the start-up; call it after {@link #finish}. */
  EndToEndLatency afterStartUp() {
    return summary(latencies, 0, Long.MAX_VALUE);
  }

  /** Notes that the records of a batch from one offset up to another were processed. */
  void processed(LogEntry entry, long from, long until, long time) {
    List<LogRecord> records = entry.batch().records();
    for (long offset = from; offset < until; offset++) {
      Data record = (Data) records.get((int) (offset - entry.baseOffset()));
      long sent = topic.sendTimes.get(record);
      if (processed.add(record) && sent >= warmUp && sent < duration) {
        (time <= startUpUntil ? startUp : latencies).add(time - sent);
      }
    }
  }

  /**
   * Ends the measurement. An acknowledged record that was not processed counts with its age.
   *
   * @param from the earliest send of such a record that counts
   */
  EndToEndLatency finish(long from, long end) {
    long unprocessed = 0;
    long youngest = Long.MAX_VALUE;
    for (Data record : topic.acknowledgedWithout(processed)) {
      long sent = topic.sendTimes.get(record);
      long age = end - sent;
      if (sent >= from && sent < duration && age >= IN_TRANSIT_NANOS) {
        latencies.add(age);
        unprocessed++;
        youngest = Math.min(youngest, age);
      }
    }
    Latencies all = Latencies.coarse();
    all.addAll(startUp);
    all.addAll(latencies);
    return summary(all, unprocessed, youngest);
  }

  private static EndToEndLatency summary(Latencies all, long unprocessed, long youngest) {
    return new EndToEndLatency(
        all.count(), all.percentile(50), all.percentile(99), all.max(), unprocessed, youngest);
  }
}
