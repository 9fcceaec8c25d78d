package dev.faultline.protocols.stream.time;

import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.rpc.StreamElement;
import dev.faultline.protocols.stream.rpc.StreamElement.Watermark;
import dev.faultline.protocols.stream.rpc.StreamElement.WatermarkStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Generates a watermark for each partition of a source subtask and emits their minimum, as Flink's
 * WatermarksWithIdleness and CombinedWatermarkStatus do.
 */
public final class SourceWatermarks {
  /** The source that the watermarks belong to. */
  public interface Source {
    /** Returns whether a partition may have records that the source cannot emit yet. */
    boolean isBacklogged(int partition);

    void becameIdle(int partition, long silentNanos);

    void broadcast(StreamElement element);
  }

  private static final class Partition {
    long watermark = Long.MIN_VALUE;
    boolean idle;
    boolean hadRecords;

    /** The first periodic check that found no new records. */
    OptionalLong silentSince = OptionalLong.empty();
  }

  /** Stands in for the partitions of a source that has none, and never has records. */
  private static final int NO_PARTITION = -1;

  private final StreamProcessingRules rules;
  private final long outOfOrderness;
  private final Optional<Duration> idleness;
  private final Source source;
  private final Map<Integer, Partition> partitions = new LinkedHashMap<>();
  private long emitted = Long.MIN_VALUE;
  private boolean idle;

  public SourceWatermarks(
      StreamConfig config, StreamProcessingRules rules, List<Integer> assigned, Source source) {
    this.rules = rules;
    this.outOfOrderness = config.outOfOrderness().toMillis();
    this.idleness = config.idleness();
    this.source = source;
    for (int id : assigned.isEmpty() ? List.of(NO_PARTITION) : assigned) {
      partitions.put(id, new Partition());
    }
  }

  public void onEvent(Event event) {
    Partition partition = Objects.requireNonNull(partitions.get(event.partition()));
    partition.watermark =
        Math.max(partition.watermark, rules.watermark(event.timestamp(), outOfOrderness));
    partition.idle = false;
    partition.hadRecords = true;
  }

  /** Returns whether {@link #onPeriodicEmit} can emit something even without further events. */
  public boolean mayBecomeIdle() {
    return idleness.isPresent() && !idle;
  }

  /** Emits the watermark and the idle status, if they have changed. */
  public void onPeriodicEmit(long nanoTime) {
    if (idleness.isPresent()) {
      partitions.forEach((id, partition) -> detectIdleness(id, partition, nanoTime));
    }
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (Partition partition : partitions.values()) {
      max = Math.max(max, partition.watermark);
      if (!partition.idle) {
        min = Math.min(min, partition.watermark);
      }
    }
    if (min == Long.MAX_VALUE) {
      advance(max);
      setIdle(true);
    } else {
      setIdle(false);
      advance(min);
    }
  }

  private void detectIdleness(int id, Partition partition, long nanoTime) {
    if (partition.hadRecords || (id != NO_PARTITION && source.isBacklogged(id))) {
      partition.hadRecords = false;
      partition.silentSince = OptionalLong.empty();
    } else if (partition.silentSince.isEmpty()) {
      partition.silentSince = OptionalLong.of(nanoTime);
    } else if (!partition.idle) {
      long silentNanos = nanoTime - partition.silentSince.getAsLong();
      partition.idle = silentNanos > idleness.orElseThrow().toNanos();
      if (partition.idle && id != NO_PARTITION) {
        source.becameIdle(id, silentNanos);
      }
    }
  }

  private void advance(long watermark) {
    if (watermark > emitted) {
      emitted = watermark;
      source.broadcast(new Watermark(watermark));
    }
  }

  private void setIdle(boolean isIdle) {
    if (idle != isIdle) {
      idle = isIdle;
      source.broadcast(new WatermarkStatus(isIdle));
    }
  }
}
