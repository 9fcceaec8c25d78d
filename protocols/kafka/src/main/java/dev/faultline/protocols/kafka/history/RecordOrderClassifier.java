package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogRecord.Data;
import java.util.HashMap;
import java.util.Map;

/** Classifies the records of one partition, in log order. */
public final class RecordOrderClassifier {
  /** How a record relates to those before it from the same source. */
  public enum Arrival {
    IN_ORDER,
    REORDERED,
    DUPLICATE
  }

  private final RecordBitSet seen;
  private final Map<Long, Integer> highestBySource = new HashMap<>();

  // A batch has one source, so the map is consulted only when the source changes.
  private long source;
  private int highest = -1;

  /** Adds the records to a set, which the partitions of a topic share. */
  public RecordOrderClassifier(RecordBitSet seen) {
    this.seen = seen;
  }

  public Arrival add(Data record) {
    if (!seen.add(record)) {
      return Arrival.DUPLICATE;
    }
    if (record.source() != source) {
      highestBySource.put(source, highest);
      source = record.source();
      highest = highestBySource.getOrDefault(source, -1);
    }
    highest = Math.max(highest, record.number());
    return highest > record.number() ? Arrival.REORDERED : Arrival.IN_ORDER;
  }
}
