package dev.faultline.protocols.blocks.config;

import dev.faultline.network.Bandwidth;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of a block store, whether it runs alone or under another system. */
@Alias(value = "replicas", of = "hdfs.dfs.replication")
public record StorageConfig(
    @About("The settings of HDFS, with its keys and defaults.") HdfsConfig hdfs,
    @About(
            "Where replicas go: to random nodes, to two racks as in HDFS, or to the nodes of one copyset.")
        PlacementPolicyKind placement,
    @About(
            "With copysets, how many other data nodes share blocks with a node; by default one less than dfs.replication.")
        Optional<Integer> scatterWidth,
    @About("The bandwidth that the reads and writes of a data node's disk share.")
        Bandwidth diskBandwidth,
    @About("A throttle on each copy that re-replicates a block, as in GFS; none by default.")
        Optional<Bandwidth> copyBandwidth,
    @About(
            "The most copies that are scheduled at once in the whole cluster, as in GFS; no limit by default.")
        Optional<Integer> maxCopies,
    @About(
            "A standby name node takes over when a majority of journal nodes have not heard from the active one for this time.")
        Duration failoverTimeout,
    @About(
            "Another writer may take over a file whose lease is not renewed for this time. Writers renew after half of it.")
        Duration leaseSoftLimit,
    @About(
            "When an operator makes a restarted name node leave safe mode although blocks are missing.")
        Duration leaveSafeModeAfter,
    @About("How long a node waits for a response before it sends a request again.")
        @Alias("clientRetry")
        Duration rpcRetry) {

  /** The most data nodes of a cluster. */
  public static final int MAX_DATA_NODES = 10_000;

  @Defaults
  public static final StorageConfig DEFAULT =
      new StorageConfig(
          HdfsConfig.DEFAULT,
          PlacementPolicyKind.RACK_AWARE,
          Optional.empty(),
          Bandwidth.parse("100MB/s"),
          Optional.empty(),
          Optional.empty(),
          Duration.ofSeconds(10),
          Duration.ofMinutes(1),
          Duration.ofMinutes(30),
          Duration.ofMillis(500));

  public StorageConfig {
    Duration shortest = Duration.ofMillis(1);
    scatterWidth.ifPresent(width -> Require.between("scatterWidth", width, 1, 1_000));
    maxCopies.ifPresent(copies -> Require.between("maxCopies", copies, 1, 1_000_000));
    Require.atLeast(shortest, "failoverTimeout", failoverTimeout);
    Require.atLeast(shortest, "leaseSoftLimit", leaseSoftLimit);
    Require.atLeast(shortest, "leaveSafeModeAfter", leaveSafeModeAfter);
    Require.atLeast(shortest, "rpcRetry", rpcRetry);
    if (leaseSoftLimit.compareTo(hdfs.leaseHardLimit()) > 0) {
      throw new IllegalArgumentException(
          "leaseSoftLimit must be at most dfs.namenode.lease-hard-limit-sec, "
              + Durations.format(hdfs.leaseHardLimit())
              + ", got "
              + Durations.format(leaseSoftLimit));
    }
  }

  public int effectiveScatterWidth() {
    return scatterWidth.orElse(hdfs.replication() - 1);
  }

  /** Checks that the settings suit a number of data nodes. */
  public void checkDataNodes(int dataNodes) {
    Require.between("the number of data nodes", dataNodes, 1, MAX_DATA_NODES);
    requireDataNodes("hdfs.dfs.namenode.replication.min", hdfs.minReplication(), dataNodes);
    if (placement == PlacementPolicyKind.COPYSETS) {
      requireDataNodes("hdfs.dfs.replication", hdfs.replication(), dataNodes);
      Require.between(
          "scatterWidth", effectiveScatterWidth(), hdfs.replication() - 1, dataNodes - 1);
    }
  }

  private static void requireDataNodes(String setting, int replicas, int dataNodes) {
    if (replicas > dataNodes) {
      throw new IllegalArgumentException(
          setting
              + ": expected at most the number of data nodes, "
              + dataNodes
              + ", got "
              + replicas);
    }
  }

  /** Returns the settings that the others leave without effect. */
  public Stream<InactiveSetting> inactiveSettings() {
    return Stream.of(
            InactiveSetting.unless(
                hdfs.avoidStaleForWrites(),
                "dfs.namenode.avoid.write.stale.datanode",
                "hdfs." + HdfsConfig.STALE_RATIO),
            InactiveSetting.unless(
                placement == PlacementPolicyKind.COPYSETS, "placement: copysets", "scatterWidth"),
            InactiveSetting.unless(
                hdfs.avoidStaleForReads() || hdfs.avoidStaleForWrites(),
                "dfs.namenode.avoid.read.stale.datanode or dfs.namenode.avoid.write.stale.datanode",
                "hdfs.dfs.namenode.stale.datanode.interval"),
            InactiveSetting.unless(
                hdfs.replacementPolicy() != ReplacementPolicy.NEVER,
                "a policy other than NEVER",
                "hdfs.dfs.client.block.write.replace-datanode-on-failure.best-effort"),
            InactiveSetting.unless(
                hdfs.replication() > 1,
                "a dfs.replication above 1",
                "copyBandwidth",
                "maxCopies",
                "hdfs.dfs.namenode.replication.max-streams",
                "hdfs.dfs.namenode.replication.max-streams-hard-limit",
                "hdfs.dfs.namenode.replication.work.multiplier.per.iteration"))
        .flatMap(settings -> settings);
  }
}
