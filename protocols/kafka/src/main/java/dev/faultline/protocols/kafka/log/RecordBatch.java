package dev.faultline.protocols.kafka.log;

import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records as their producer sends them.
 *
 * @param sequence the sequence number of the first record; only idempotent writes have one
 */
public record RecordBatch(
    ProducerEpoch producer, int sequence, boolean transactional, List<LogRecord> records) {
  public static final int NO_SEQUENCE = -1;

  public RecordBatch {
    records = List.copyOf(records);
  }

  /** Returns a batch that a coordinator writes, for a producer's transaction unless it is none. */
  public static RecordBatch internal(ProducerEpoch producer, List<? extends LogRecord> records) {
    return new RecordBatch(producer, NO_SEQUENCE, !producer.isNone(), List.copyOf(records));
  }

  public int size() {
    return records.size();
  }

  /** Returns the marker of a control batch, and null for any other. */
  public @Nullable Marker marker() {
    return transactional && records.getFirst() instanceof Marker marker ? marker : null;
  }
}
