package dev.faultline.protocols.kafka.log;

import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The sequences and transactions of the producers of one partition, derived from its log. */
public final class ProducerStates {
  /** How many of a producer's batches are remembered for deduplication. */
  private static final int RETAINED_BATCHES = 5;

  private static final class ProducerState {
    final Deque<LogEntry> recent = new ArrayDeque<>(RETAINED_BATCHES);
    final List<LogEntry> transaction = new ArrayList<>();
    int epoch = -1;
    int coordinatorEpoch = -1;
    long lastMarker = -1;
  }

  private final Map<Long, ProducerState> producers = new HashMap<>();

  /** By the first offset of each unstable transaction, the end of its marker, if it has one. */
  private final NavigableMap<Long, Long> unstable = new TreeMap<>();

  /** The base offsets of aborted batches. */
  private final Set<Long> aborted = new HashSet<>();

  void apply(LogEntry entry) {
    RecordBatch batch = entry.batch();
    if (batch.producer().isNone()) {
      return;
    }
    ProducerState state = of(batch.producer());
    if (batch.producer().epoch() > state.epoch) {
      state.epoch = batch.producer().epoch();
      state.recent.clear();
    }
    Marker marker = batch.marker();
    if (marker != null) {
      complete(state, marker, entry);
      return;
    }
    if (state.recent.size() == RETAINED_BATCHES) {
      state.recent.removeFirst();
    }
    state.recent.addLast(entry);
    if (batch.transactional()) {
      state.transaction.add(entry);
      unstable.put(state.transaction.getFirst().baseOffset(), Long.MAX_VALUE);
    }
  }

  private void complete(ProducerState state, Marker marker, LogEntry entry) {
    state.coordinatorEpoch = marker.coordinatorEpoch();
    state.lastMarker = entry.baseOffset();
    if (!state.transaction.isEmpty()) {
      unstable.put(state.transaction.getFirst().baseOffset(), entry.endOffset());
    }
    if (!marker.commit()) {
      state.transaction.forEach(written -> aborted.add(written.baseOffset()));
    }
    state.transaction.clear();
  }

  private ProducerState of(ProducerEpoch producer) {
    return producers.computeIfAbsent(producer.id(), id -> new ProducerState());
  }

  /** Returns whether the log has a batch or marker from a later epoch of this producer. */
  public boolean isFenced(ProducerEpoch producer) {
    return producer.epoch() < of(producer).epoch;
  }

  /** Returns the entry of which this batch is a retry, or null. */
  public @Nullable LogEntry duplicateOf(RecordBatch batch) {
    for (LogEntry entry : of(batch.producer()).recent) {
      if (entry.batch().sequence() == batch.sequence()
          && entry.batch().producer().equals(batch.producer())) {
        return entry;
      }
    }
    return null;
  }

  /** Returns whether a batch directly follows its producer's last; each epoch starts at 0. */
  public boolean isInSequence(RecordBatch batch) {
    ProducerState state = of(batch.producer());
    if (state.recent.isEmpty() || state.epoch != batch.producer().epoch()) {
      return batch.sequence() == 0;
    }
    RecordBatch last = state.recent.getLast().batch();
    return batch.sequence() == last.sequence() + last.size();
  }

  public boolean hasOngoingTransaction(ProducerEpoch producer) {
    ProducerState state = of(producer);
    return state.epoch == producer.epoch() && !state.transaction.isEmpty();
  }

  /** Returns the offset of the producer's last marker, or -1. */
  public long lastMarker(ProducerEpoch producer) {
    return of(producer).lastMarker;
  }

  /** Returns the epoch of the coordinator that wrote the producer's last marker, or -1. */
  public int coordinatorEpoch(ProducerEpoch producer) {
    return of(producer).coordinatorEpoch;
  }

  public boolean isAborted(LogEntry entry) {
    return entry.batch().transactional() && aborted.contains(entry.baseOffset());
  }

  /** Returns the offset below which every transaction has a committed marker. */
  public long lastStableOffset(long highWatermark) {
    while (!unstable.isEmpty() && unstable.firstEntry().getValue() <= highWatermark) {
      unstable.pollFirstEntry();
    }
    return unstable.isEmpty() ? highWatermark : Math.min(highWatermark, unstable.firstKey());
  }
}
