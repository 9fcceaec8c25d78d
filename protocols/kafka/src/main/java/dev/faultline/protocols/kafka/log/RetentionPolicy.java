package dev.faultline.protocols.kafka.log;

import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import java.util.List;

/** Decides how much of a log has expired. Like Kafka, it deletes only whole segments. */
public record RetentionPolicy(ResolvedTopicConfig topic, int recordBytes) {
  /** Returns the new log start offset, which never passes the high watermark. */
  public long startOffset(PartitionLog log, long current, long highWatermark, long nowMillis) {
    long start = current;
    while (start < highWatermark
        && mayBeExpired(log, log.read(start, Long.MAX_VALUE, 0).getFirst(), nowMillis)) {
      List<LogEntry> segment = segmentFrom(log, start);
      LogEntry last = segment.getLast();
      if (last.endOffset() > highWatermark
          || !isExpired(log, last, timestampOf(segment), nowMillis)) {
        break;
      }
      start = last.endOffset();
    }
    return start;
  }

  /** Producers' clocks differ, so the last record need not have the largest timestamp. */
  private long timestampOf(List<LogEntry> segment) {
    return segment.stream().mapToLong(LogEntry::timeMillis).max().orElseThrow();
  }

  private List<LogEntry> segmentFrom(PartitionLog log, long start) {
    List<LogEntry> fitting = log.read(start, Long.MAX_VALUE, topic.segmentBytes() / recordBytes);
    long rollMillis = fitting.getFirst().timeMillis() + topic.segmentTime().toMillis();
    return fitting.stream().takeWhile(entry -> entry.timeMillis() <= rollMillis).toList();
  }

  private boolean mayBeExpired(PartitionLog log, LogEntry first, long nowMillis) {
    return isExpired(log, first, first.timeMillis(), nowMillis);
  }

  private boolean isExpired(
      PartitionLog log, LogEntry entry, long timestampMillis, long nowMillis) {
    long bytesAfter = (log.endOffset() - entry.endOffset()) * recordBytes;
    return bytesAfter >= topic.retentionBytes().orElse(Long.MAX_VALUE)
        || topic
            .retention()
            .filter(time -> nowMillis - timestampMillis > time.toMillis())
            .isPresent();
  }
}
