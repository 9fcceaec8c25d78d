package dev.faultline.protocols.jobs;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the block store, MapReduce and stream jobs. */
public enum JobsCorrection implements Correction {
  FILES_HAVE_A_LONG_TIMEOUT(
      Semantics.V6, "The default `workload.timeout` of `files` is 3m instead of 1s."),
  RACKS_ARE_THE_WIDEST_DOMAINS(
      Semantics.V6,
      "The block store takes as HDFS's racks the widest failure domains that separate its data nodes: regions, zones or racks."),
  READS_RETRY_AS_IN_HDFS(
      Semantics.V7,
      "An HDFS read skips the data nodes that have failed it, and by default gives up on a block without a replica after 9 to 27 s instead of 1.5 s."),
  STALE_NODES_ARE_USED_IF_MANY(
      Semantics.V7,
      "The name node stops avoiding stale data nodes for writes when their share exceeds `dfs.namenode.write.stale.datanode.ratio`."),
  NO_EXPIRY_IN_SAFE_MODE_OR_AFTER_PAUSE(
      Semantics.V7,
      "The name node declares no data node dead in safe mode, or in the first check after a long pause of its own."),
  ONE_RACK_TAKES_LIMITED_REPLICAS(
      Semantics.V7,
      "The name node keeps to the limit of replicas per rack, even if only one rack can take a block, until all nodes of the other racks are declared dead."),
  MASTER_EXIT_IS_NOTICED(
      Semantics.V7, "`mapreduce` does not wait for a killed job master to expire."),
  STOPPED_WORKER_UNREGISTERS(
      Semantics.V7,
      "On `stop`, a worker of `mapreduce` unregisters, so that nobody waits for its expiry."),
  KEYS_BELONG_TO_KEY_GROUPS(
      Semantics.V7,
      "In `stream`, keys belong to the key groups of `pipeline.max-parallelism`, instead of one group for each subtask."),
  FULL_SINK_BUFFER_BLOCKS_THE_TASK(
      Semantics.V7,
      "In `stream`, a full `buffer.memory` of the sink's producer causes back pressure."),
  SOURCE_POSITION_TIMES_OUT(
      Semantics.V7,
      "In `stream`, a source without a stored offset fails if it reaches no leader of the partition within `default.api.timeout.ms`."),
  FLINK_FILE_SIZES_ARE_BINARY(
      Semantics.V7, "In Flink's files, `kB`, `MB` and `GB` are powers of 1024.");

  private final Semantics since;
  private final String description;

  JobsCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
