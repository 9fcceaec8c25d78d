package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import dev.faultline.protocols.kafka.log.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Matches the batches of one log with their markers. */
public final class OpenTransactions {
  private final Map<Long, List<LogEntry>> byProducer = new LinkedHashMap<>();

  /** Reads the next batch; returns those that it decides, which without transactions is itself. */
  public List<LogEntry> add(LogEntry entry) {
    RecordBatch batch = entry.batch();
    if (!batch.transactional()) {
      return List.of(entry);
    }
    if (batch.marker() != null) {
      return Objects.requireNonNullElse(byProducer.remove(batch.producer().id()), List.of());
    }
    byProducer.computeIfAbsent(batch.producer().id(), first -> new ArrayList<>()).add(entry);
    return List.of();
  }

  /** Returns the batches without a marker, the oldest transaction first. */
  public List<LogEntry> undecided() {
    return byProducer.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the first offset without a marker, or the largest offset if there is none. */
  public long firstOffset() {
    return byProducer.isEmpty()
        ? Long.MAX_VALUE
        : byProducer.values().iterator().next().getFirst().baseOffset();
  }

  public static boolean isAbortMarker(LogEntry entry) {
    Marker marker = entry.batch().marker();
    return marker != null && !marker.commit();
  }
}
