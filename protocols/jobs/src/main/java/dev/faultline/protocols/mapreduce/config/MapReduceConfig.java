package dev.faultline.protocols.mapreduce.config;

import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.JobSettings;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Durations;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The configuration of the protocol {@code mapreduce}. */
@Alias(value = "failureTimeout", of = "hadoop." + HadoopConfig.WORKER_EXPIRY)
@UnknownKeyHint(
    keys = "minInSync",
    advice =
        "set hdfs.dfs.namenode.replication.min, the fewest replicas with which a write succeeds")
@UnknownKeyHint(
    keys = "shards",
    advice = "set job.mapreduce.job.reduces, the number of partitions of the map output")
public record MapReduceConfig(
    @About("The job that each operation submits.") JobSettings job,
    @About("When slow tasks get a backup attempt.") SpeculationSettings speculation,
    @About("The number of attempts that a worker runs at once; 1 to 256.") int slots,
    @About(
            "How long a runnable task waits for a worker that has its input, and then again for one in the same rack.")
        Duration localityWait,
    @About("The time between heartbeats, which carry progress and the locations of outputs.")
        @Alias("heartbeat")
        Duration heartbeatInterval,
    @About(
            "The number of files over which each task of the last stage spreads its output; 1 to 100.")
        int filesPerTask,
    @About("The settings of MapReduce and YARN, with their keys and defaults.") HadoopConfig hadoop,
    @Inline @About("The block store that holds input and output.") StorageConfig storage)
    implements RandomizableConfig {
  public static final MapReduceConfig DEFAULT =
      new MapReduceConfig(
          JobSettings.DEFAULT,
          SpeculationSettings.DEFAULT,
          2,
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          1,
          HadoopConfig.DEFAULT,
          StorageConfig.DEFAULT);

  public MapReduceConfig {
    Require.between("slots", slots, 1, 256);
    Require.withinADay("localityWait", localityWait);
    HadoopConfig.requireInterval("heartbeatInterval", heartbeatInterval);
    Require.between("filesPerTask", filesPerTask, 1, 100);
  }

  /** Returns whether a node that has been silent for this long has missed a heartbeat. */
  public boolean missesHeartbeat(long silentNanos) {
    return silentNanos >= 2 * heartbeatInterval.toNanos();
  }

  /** Checks that a stated job has input, and that no timeout expires between two heartbeats. */
  public void check() {
    if (job.input().isEmpty() && !job.equals(JobSettings.DEFAULT)) {
      throw new IllegalArgumentException(
          "job.input: a job needs input; expected a size such as 8GiB");
    }
    requireTwoHeartbeats(HadoopConfig.MASTER_EXPIRY, hadoop.masterExpiry());
    requireTwoHeartbeats(HadoopConfig.WORKER_EXPIRY, hadoop.workerExpiry());
    if (!hadoop.taskTimeout().isZero()) {
      requireTwoHeartbeats(HadoopConfig.TASK_TIMEOUT, hadoop.taskTimeout());
    }
  }

  private void requireTwoHeartbeats(String key, Duration timeout) {
    Duration least = heartbeatInterval.multipliedBy(2);
    if (timeout.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          "hadoop."
              + key
              + ": expected at least twice heartbeatInterval, "
              + Durations.format(least)
              + ", got "
              + Durations.format(timeout));
    }
  }

  /** Returns the settings that have no effect on a job. */
  public List<InactiveSetting> inactiveSettings(JobPlan plan) {
    boolean shuffles =
        plan.stages().stream().anyMatch(stage -> stage.dependency() == StageDependency.SHUFFLE);
    return Stream.of(
            job.inactive(),
            speculation.inactive(),
            storage.inactiveSettings(),
            InactiveSetting.unless(
                shuffles,
                "a job with a shuffle",
                inHadoop(
                    HadoopConfig.REDUCE_ATTEMPTS, HadoopConfig.SLOW_START, HadoopConfig.RAMP_UP)),
            InactiveSetting.unless(
                plan.stages().size() > 1,
                "a job with more than one stage",
                inHadoop(
                    HadoopConfig.PARALLEL_COPIES,
                    HadoopConfig.FETCH_TIMEOUT,
                    HadoopConfig.MAX_FETCH_DELAY,
                    HadoopConfig.FETCH_FAILURES,
                    HadoopConfig.FETCH_FAILURE_SHARE)))
        .flatMap(settings -> settings)
        .toList();
  }

  private static String[] inHadoop(String... keys) {
    return Stream.of(keys).map(key -> "hadoop." + key).toArray(String[]::new);
  }

  @Override
  public Duration timeScale() {
    return storage.failoverTimeout();
  }

  @Override
  public Duration maxServiceTime() {
    return Collections.min(List.of(heartbeatInterval, storage.hdfs().heartbeatInterval()))
        .dividedBy(500);
  }

  @Override
  public Record draw(List<NodeId> servers, SeededRandom random) {
    return new MapReduceConfigGenerator(timeScale(), random)
        .draw(job, MapReduceServerRoles.WORKERS.among(servers).size());
  }
}
