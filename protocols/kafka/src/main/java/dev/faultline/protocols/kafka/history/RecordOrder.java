package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogRecord.Data;
import java.util.HashMap;
import java.util.Map;

/** Classifies the records of one partition, in log order. */
public final class RecordOrder {
  /** How a record relates to those before it from the same source. */
  public enum Arrival {
    IN_ORDER,
    REORDERED,
    DUPLICATE
  }

  private final RecordSet seen;
  private final Map<Long, Data> latest = new HashMap<>();

  /** Adds the records to a set, which the partitions of a topic share. */
  public RecordOrder(RecordSet seen) {
    this.seen = seen;
  }

  public Arrival add(Data record) {
    if (!seen.add(record)) {
      return Arrival.DUPLICATE;
    }
    Data newest =
        latest.merge(
            record.source(), record, (one, other) -> one.number() > other.number() ? one : other);
    return newest.number() > record.number() ? Arrival.REORDERED : Arrival.IN_ORDER;
  }
}
