package dev.faultline.protocols.kafka.log;

import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import java.util.List;

/** Decides how much of a log has expired. Like Kafka, it deletes only whole segments. */
public record RetentionPolicy(ResolvedTopicConfig topic, int recordBytes) {
  /** Returns the new log start offset, which never passes the high watermark. */
  public long startOffset(PartitionLog log, long current, long highWatermark, long nowMillis) {
    long start = current;
    while (start < highWatermark
        && isExpired(log, log.read(start, Long.MAX_VALUE, 0).getFirst(), nowMillis)) {
      LogEntry last = lastOfSegment(log, start);
      if (last.endOffset() > highWatermark || !isExpired(log, last, nowMillis)) {
        break;
      }
      start = last.endOffset();
    }
    return start;
  }

  private LogEntry lastOfSegment(PartitionLog log, long start) {
    List<LogEntry> fitting = log.read(start, Long.MAX_VALUE, topic.segmentBytes() / recordBytes);
    long rollMillis = fitting.getFirst().timeMillis() + topic.segmentTime().toMillis();
    return fitting.stream().takeWhile(entry -> entry.timeMillis() <= rollMillis).toList().getLast();
  }

  private boolean isExpired(PartitionLog log, LogEntry entry, long nowMillis) {
    long bytesAfter = (log.endOffset() - entry.endOffset()) * recordBytes;
    return bytesAfter >= topic.retentionBytes().orElse(Long.MAX_VALUE)
        || topic
            .retention()
            .filter(time -> nowMillis - entry.timeMillis() > time.toMillis())
            .isPresent();
  }
}
