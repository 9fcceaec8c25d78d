package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import java.util.List;

/** The figures of the protocol {@code mapreduce}. */
final class MapReduceMetrics {
  static final Metric JOB_TIME =
      new Metric("jobTime", "job completion time", MetricUnit.NANOSECONDS);
  static final Metric LONGEST_JOB_TIME =
      new Metric("longestJobTime", "longest job", MetricUnit.NANOSECONDS);
  static final Metric FAILED_JOBS = new Metric("jobsFailed", "jobs failed", MetricUnit.COUNT);
  static final Metric SLOT_TIME = new Metric("slotTime", "slot time", MetricUnit.NANOSECONDS);
  static final Metric WASTED = new Metric("wastedSlotTime", "slot time wasted", MetricUnit.SHARE);
  static final Metric BACKUPS_STARTED =
      new Metric("backupsStarted", "backups started", MetricUnit.COUNT);
  static final Metric BACKUPS_WON = new Metric("backupsWon", "backups that won", MetricUnit.COUNT);
  static final Metric RECOMPUTED =
      new Metric("tasksRecomputed", "tasks recomputed", MetricUnit.COUNT);
  static final Metric FAILED_ATTEMPTS =
      new Metric("attemptsFailed", "attempts failed", MetricUnit.COUNT);
  static final Metric MASTER_RESTARTS =
      new Metric("masterRestarts", "master restarts", MetricUnit.COUNT);
  static final Metric NODE_LOCAL = new Metric("nodeLocalMaps", "node-local maps", MetricUnit.SHARE);
  static final Metric OFF_RACK = new Metric("offRackMaps", "off-rack maps", MetricUnit.SHARE);
  static final Metric SHUFFLED = new Metric("bytesShuffled", "bytes shuffled", MetricUnit.BYTES);

  static final List<Metric> ALL =
      List.of(
          JOB_TIME,
          LONGEST_JOB_TIME,
          FAILED_JOBS,
          SLOT_TIME,
          WASTED,
          BACKUPS_STARTED,
          BACKUPS_WON,
          RECOMPUTED,
          FAILED_ATTEMPTS,
          MASTER_RESTARTS,
          NODE_LOCAL,
          OFF_RACK,
          SHUFFLED);

  private MapReduceMetrics() {}
}
