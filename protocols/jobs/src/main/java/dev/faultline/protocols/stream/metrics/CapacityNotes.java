package dev.faultline.protocols.stream.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamFact.WatermarkAdvanced;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Names the costs that are zero or left out, if the result depends on them. */
final class CapacityNotes {
  private static final double HIGH_UTILIZATION = 0.8;

  /** The records per second that keep a subtask busy if each takes 100 µs. */
  private static final double HIGH_RATE = 10_000;

  /** The seconds of input whose processing is a notable part of a recovery. */
  private static final double NOTABLE_BACKLOG = 5;

  /** How far a watermark must be behind, beyond what is configured, for windows to pile up. */
  private static final long NOTABLE_LEAD_MILLIS = 20_000;

  private static final long NONE = Long.MIN_VALUE;

  private final StreamConfig config;
  private final MeasuredPeriod period;
  private final long[] recordsBySubtask;

  /** By subtask; until the first watermark, the timestamp of the first record. */
  private final long[] watermarks;

  private final long[] latestTimestamps;
  private boolean checkpointedPiledUpWindows;

  CapacityNotes(StreamConfig config, MeasuredPeriod period) {
    this.config = config;
    this.period = period;
    this.recordsBySubtask = new long[config.flink().parallelism()];
    this.watermarks = new long[recordsBySubtask.length];
    this.latestTimestamps = new long[recordsBySubtask.length];
    Arrays.fill(watermarks, NONE);
  }

  void processed(RecordProcessed processed, long time) {
    if (period.contains(time)) {
      recordsBySubtask[processed.subtask()]++;
    }
    latestTimestamps[processed.subtask()] = processed.event().timestamp();
    if (watermarks[processed.subtask()] == NONE) {
      watermarks[processed.subtask()] = processed.event().timestamp();
    }
  }

  void on(Fact fact) {
    if (fact instanceof WatermarkAdvanced advanced) {
      watermarks[advanced.subtask()] =
          Math.max(watermarks[advanced.subtask()], advanced.watermark());
    } else if (fact instanceof WindowSnapshot snapshot && watermarks[snapshot.subtask()] != NONE) {
      long usual = config.outOfOrderness().toMillis() + config.window().sizeMillis();
      checkpointedPiledUpWindows |=
          latestTimestamps[snapshot.subtask()] - usual - NOTABLE_LEAD_MILLIS
              > watermarks[snapshot.subtask()];
    }
  }

  List<Diagnostic> diagnose(long maxLag, long end) {
    double seconds = period.overlap(0, end) / 1e9;
    long total = Arrays.stream(recordsBySubtask).sum();
    if (seconds == 0 || total == 0) {
      return List.of();
    }
    long windows = config.window().windowsPerRecord();
    double updateRate = Arrays.stream(recordsBySubtask).max().orElseThrow() / seconds * windows;
    double utilization = updateRate * (config.processingTime().toNanos() / 1e9);
    boolean hadBacklog = maxLag > Math.max(1, NOTABLE_BACKLOG * total / seconds);
    List<Diagnostic> found = new ArrayList<>();
    if (config.processingTime().isZero()) {
      if (hadBacklog || updateRate >= HIGH_RATE) {
        found.add(
            StreamDiagnostics.ZERO_COST
                .of("processingTime is 0, so lag, back pressure and delays are lower bounds")
                .withSubject("processingTime"));
      }
    } else if (windows > 1 && (hadBacklog || utilization >= HIGH_UTILIZATION)) {
      found.add(
          StreamDiagnostics.SLIDING_WINDOWS.of(
              "lag and delays can be higher: Flink updates up to "
                  + windows
                  + " sliding windows for each record, so processingTime must cover them all"));
    }
    if (checkpointedPiledUpWindows) {
      found.add(
          StreamDiagnostics.STATE_SIZE.of(
              "windows piled up behind a stalled watermark; checkpoint times ignore the size of the state, so Flink's would be longer"));
    } else if (config.uploadTime().isZero() && config.flink().limitsSlowCheckpoints()) {
      found.add(
          StreamDiagnostics.ZERO_COST
              .of("uploadTime is 0, so checkpoints are as short as if the job had no state")
              .withSubject("uploadTime"));
    }
    return found;
  }
}
