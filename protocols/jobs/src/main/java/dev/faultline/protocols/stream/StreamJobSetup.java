package dev.faultline.protocols.stream;

import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.EmbeddedKafkaCluster;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.List;

/** What all nodes of a job are started with. */
public record StreamJobSetup(
    StreamConfig config,
    EmbeddedKafkaCluster cluster,
    NodeId jobManager,
    List<NodeId> taskManagers,
    StreamProcessingRules rules,
    int keyGroups) {
  public StreamJobSetup {
    taskManagers = List.copyOf(taskManagers);
  }

  /**
   * Resolves the settings for the servers of a run.
   *
   * @throws IllegalArgumentException if the job cannot run on them
   */
  public static StreamJobSetup of(
      StreamConfig config, List<NodeId> servers, StreamProcessingRules rules) {
    List<NodeId> jobManagers = StreamConfig.JOB_MANAGERS.among(servers);
    List<NodeId> taskManagers = StreamConfig.TASK_MANAGERS.among(servers);
    if (jobManagers.size() != 1) {
      throw new IllegalArgumentException(
          "nodes.jobmanagers: expected 1, because standby job managers are not simulated, got "
              + jobManagers.size());
    }
    int slots = taskManagers.size() * config.flink().slots();
    if (config.flink().parallelism() > slots) {
      throw new IllegalArgumentException(
          "flink.parallelism.default: expected at most "
              + slots
              + " (task managers times taskmanager.numberOfTaskSlots), got "
              + config.flink().parallelism());
    }
    return new StreamJobSetup(
        config,
        new EmbeddedKafkaCluster(config.connector(), servers),
        jobManagers.getFirst(),
        taskManagers,
        rules,
        config.flink().keyGroups());
  }

  /** Returns the setup of a run. */
  public StreamJobSetup forRun(RunSettings run) {
    return new StreamJobSetup(
        config, cluster.forRun(run), jobManager, taskManagers, rules, flink().keyGroups());
  }

  public FlinkConfig flink() {
    return config.flink();
  }

  public int parallelism() {
    return flink().parallelism();
  }

  /** Returns the source subtask that reads an input partition. */
  public int sourceOf(int partition) {
    return partition % parallelism();
  }

  /**
   * Returns the window subtask that owns a key's group. Flink assigns ranges of groups instead,
   * which gives the subtasks the same shares.
   */
  public int subtaskOf(String key) {
    return Math.floorMod(Hash.mix(key.hashCode()), keyGroups) % parallelism();
  }
}
