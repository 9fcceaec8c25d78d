package dev.faultline.protocols.mapreduce;

import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.PreloadedFile;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceServerRoles;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * What all nodes know before the run: settings, the job, rules and addresses.
 *
 * @param storage the block store, whose preloaded block {@code p} is the input of partition {@code
 *     p}
 */
public record MapReduceClusterSetup(
    MapReduceConfig config,
    JobPlan plan,
    MapReduceRules rules,
    BlockStoreClusterSetup storage,
    List<NodeId> masterHosts,
    NodeId resourceManager) {
  public MapReduceClusterSetup {
    masterHosts = List.copyOf(masterHosts);
  }

  /** Assigns the servers to their roles by tier. */
  public static MapReduceClusterSetup of(
      MapReduceConfig config, JobPlan plan, MapReduceRules rules, List<NodeId> servers) {
    long inputBytes = plan.inputBlocks() * config.storage().hdfs().blockSize().bytes();
    BlockStoreClusterSetup storage =
        new BlockStoreClusterSetup(
            config.storage(),
            new BlockStoreSafetyRules(),
            MapReduceServerRoles.WORKERS.among(servers),
            BlockStoreServerRoles.NAME_NODES.among(servers),
            BlockStoreServerRoles.JOURNAL_NODES.among(servers),
            List.of(new PreloadedFile(JobPaths.INPUT, inputBytes)));
    return new MapReduceClusterSetup(
        config,
        plan,
        rules,
        storage,
        MapReduceServerRoles.MASTERS.among(servers),
        MapReduceServerRoles.RESOURCE_MANAGERS.among(servers).getFirst());
  }

  public HadoopConfig hadoop() {
    return config.hadoop();
  }

  public List<NodeId> workers() {
    return storage.dataNodes();
  }

  public long inputDigest(int partition) {
    return storage.preloadedBlock(partition).digest();
  }
}
