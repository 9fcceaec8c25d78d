package dev.faultline.protocols.mapreduce;

import dev.faultline.flow.FlowHandle;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.job.MapReduceJob;
import java.util.List;
import java.util.function.Consumer;

/**
 * The rules of MapReduce. Sections are those of Dean and Ghemawat, OSDI 2004; classes are Hadoop's.
 * A flaw overrides one rule.
 */
public class MapReduceRules {
  private static final double INITIAL_PENALTY_NANOS = 10e9;
  private static final double PENALTY_GROWTH = 1.3;

  /** Keeps a product such as 0.07 × 100 from being rounded away from its exact value. */
  private static final double ROUNDING_ERROR = 1e-9;

  /** §3.3: with deterministic functions, every execution has the output of a sequential one. */
  public MapReduceJob functions(MapReduceJob submitted) {
    return submitted;
  }

  /** §3.3: a task commits by one atomic rename. It replaces nothing, so the first attempt wins. */
  public FlowHandle commitTask(
      FileSystemClient files,
      AttemptId attempt,
      int partition,
      Consumer<FileOperationStatus> done) {
    String committed = JobPaths.committed(attempt.master().job());
    return files.rename(
        JobPaths.attempt(attempt), JobPaths.partition(committed, partition), false, done);
  }

  /** A job commits in the same way, so of two masters only one succeeds. */
  public FlowHandle commitJob(FileSystemClient files, int job, Consumer<FileOperationStatus> done) {
    return files.rename(JobPaths.committed(job), JobPaths.output(job), false, done);
  }

  /** {@code MRAppMaster}: a later master first finds out what the earlier ones have committed. */
  public FlowHandle recoverJob(FileSystemClient files, int job, Consumer<List<FileStatus>> done) {
    return files.list(JobPaths.job(job), done);
  }

  /**
   * §3.4: a task runs on a worker that has its input, or else near one. Each step away takes a
   * wait.
   */
  public boolean mayRunAt(TaskLocality locality, long waitedNanos, long localityWaitNanos) {
    return switch (locality) {
      case NODE_LOCAL, NO_PREFERENCE -> true;
      case RACK_LOCAL -> waitedNanos >= localityWaitNanos;
      case OFF_RACK -> waitedNanos >= 2 * localityWaitNanos;
    };
  }

  /** Slow start: reduces may begin to fetch when this many of their inputs are complete. */
  public int slowStartThreshold(HadoopConfig config, int inputs) {
    return (int) Math.ceil(config.slowStart().value() * inputs - ROUNDING_ERROR);
  }

  /**
   * Ramp-up: attempts whose input is incomplete get a share of the slots, and never the last one.
   */
  public int earlySlots(HadoopConfig config, double share, int slots) {
    return Math.min(
        slots - 1, (int) (Math.min(share, config.rampUpLimit().value()) * slots + ROUNDING_ERROR));
  }

  /**
   * {@code JobImpl}: an output is given up when its failed fetches are many, also relative to its
   * readers.
   */
  public boolean isOutputLost(HadoopConfig config, int failures, int fetchingAttempts) {
    return failures >= config.fetchFailures()
        && failures >= config.fetchFailureShare().value() * fetchingAttempts - ROUNDING_ERROR;
  }

  /**
   * {@code ShuffleScheduler}: the delay before the next fetch from a worker grows with each
   * failure.
   */
  public long fetchDelayNanos(HadoopConfig config, int failures) {
    return Math.min(
        config.maxFetchDelay().toNanos(),
        (long) (INITIAL_PENALTY_NANOS * StrictMath.pow(PENALTY_GROWTH, failures)));
  }
}
