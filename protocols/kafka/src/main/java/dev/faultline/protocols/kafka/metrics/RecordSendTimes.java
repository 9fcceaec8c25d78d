package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.log.LogRecord.Data;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * When the records of a topic were first sent, in an array for each source. A record cannot carry
 * its time, because its fields are part of the fingerprint.
 */
final class RecordSendTimes {
  /** The time of a record that was not sent. */
  static final long NONE = -1;

  private final Map<Long, long[]> bySource = new HashMap<>();
  private long lastSource;
  private long[] last = {};

  /** A group that processes an input again sends its output again; the first send counts. */
  void add(Data record, long time) {
    if (get(record) != NONE) {
      return;
    }
    int known = last.length;
    if (record.number() >= known) {
      last = Arrays.copyOf(last, Math.max(record.number() + 16, 2 * known));
      Arrays.fill(last, known, last.length, NONE);
      bySource.put(record.source(), last);
    }
    last[record.number()] = time;
  }

  long get(Data record) {
    if (record.source() != lastSource) {
      lastSource = record.source();
      last = bySource.computeIfAbsent(lastSource, first -> new long[0]);
    }
    return record.number() < last.length ? last[record.number()] : NONE;
  }
}
