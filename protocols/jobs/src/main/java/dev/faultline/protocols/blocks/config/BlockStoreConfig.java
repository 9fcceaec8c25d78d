package dev.faultline.protocols.blocks.config;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.protocols.blocks.placement.CorrelatedFailureSize;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DataSize;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The configuration of the protocol {@code block-store}. */
@Alias(value = "heartbeat", of = "hdfs.dfs.heartbeat.interval")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice =
        "set hdfs.dfs.namenode.heartbeat.recheck-interval for data nodes, or failoverTimeout for the name node")
@UnknownKeyHint(
    keys = "minInSync",
    advice =
        "set hdfs.dfs.namenode.replication.min, the fewest replicas with which a write succeeds")
@UnknownKeyHint(keys = "valueSize", advice = "set fileSize or appendSize")
@UnknownKeyHint(keys = "shards", advice = "set hdfs.dfs.blocksize, which divides files into blocks")
public record BlockStoreConfig(
    @Inline @About("The name nodes, data nodes and clients.") StorageConfig storage,
    @About(
            "The number of full blocks that exist before the run, with at most 45000000 replicas in all and 250000 for each data node.")
        int preloadedBlocks,
    @About("The size of the file that a write creates, up to 10000 blocks; by default 1MB.")
        DataSize fileSize,
    @About(
            "The size of an append, up to dfs.blocksize; by default a quarter of a file or of a block, whichever is less.")
        Optional<DataSize> appendSize,
    @About(
            "The number or share of data nodes whose simultaneous loss the loss figures assume; by default dfs.replication. It injects no fault.")
        Optional<CorrelatedFailureSize> failTogether)
    implements RandomizableConfig {

  /** The file that has the preloaded blocks. */
  public static final String PRELOADED_PATH = "/preloaded";

  private static final int MAX_REPLICAS = 45_000_000;
  private static final long MAX_REPLICAS_PER_NODE = 250_000;
  private static final int MAX_BLOCKS_PER_FILE = 10_000;

  public static final BlockStoreConfig DEFAULT =
      new BlockStoreConfig(
          StorageConfig.DEFAULT, 100, DataSize.parse("1MB"), Optional.empty(), Optional.empty());

  /** Checks the settings whose limits depend on others. */
  public void check() {
    long blockBytes = storage.hdfs().blockSize().bytes();
    Require.between(
        "preloadedBlocks",
        preloadedBlocks,
        0,
        Math.min(MAX_REPLICAS / storage.hdfs().replication(), Long.MAX_VALUE / blockBytes));
    requireSize(
        "fileSize", fileSize, blockBytes * MAX_BLOCKS_PER_FILE, MAX_BLOCKS_PER_FILE + " blocks");
    appendSize.ifPresent(size -> requireSize("appendSize", size, blockBytes, "one block"));
  }

  /**
   * Checks that the settings suit a number of data nodes, whose full reports must fit in memory.
   */
  public void checkDataNodes(int dataNodes) {
    storage.checkDataNodes(dataNodes);
    long most = MAX_REPLICAS_PER_NODE * dataNodes / storage.hdfs().replication();
    if (preloadedBlocks > most) {
      throw new IllegalArgumentException(
          "preloadedBlocks: expected at most "
              + most
              + " on "
              + dataNodes
              + " data nodes, got "
              + preloadedBlocks);
    }
  }

  private void requireSize(String name, DataSize size, long maxBytes, String limit) {
    if (size.bytes() < 1 || size.bytes() > maxBytes) {
      throw new IllegalArgumentException(
          name
              + ": expected 1B to "
              + limit
              + " of "
              + storage.hdfs().blockSize()
              + ", got "
              + size);
    }
  }

  public long appendBytes() {
    return appendSize
        .map(DataSize::bytes)
        .orElse(Math.ceilDiv(Math.min(fileSize.bytes(), storage.hdfs().blockSize().bytes()), 4));
  }

  @Override
  public Duration timeScale() {
    return storage.failoverTimeout();
  }

  @Override
  public Duration maxServiceTime() {
    return storage.hdfs().heartbeatInterval().dividedBy(500);
  }

  /** Repair, the removal of excess replicas and fencing all begin with a timeout. */
  @Override
  public List<Effect> drawLongFaults(List<NodeId> servers, SeededRandom random) {
    List<NodeId> dataNodes = BlockStoreServerRoles.DATA_NODES.among(servers);
    List<Effect> effects = new ArrayList<>();
    int count = random.at("count").between(0, 5);
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("effect", i);
      Target dataNode = new Target.Named(List.of(own.at("node").pick(dataNodes)));
      Target target = own.at("active").chance(0.3) ? new Target.Leader() : dataNode;
      effects.add(
          storage.hdfs().replication() > 1 && own.at("corrupt").chance(0.2)
              ? new Effect.CorruptDisk(dataNode, new Share(0.5))
              : own.at("kind")
                  .pick(
                      List.of(
                          new Effect.Crash(target, false),
                          new Effect.Pause(target),
                          new Effect.Partition(new Cut.Isolate(target)))));
    }
    if (random.at("minority").chance(0.2)) {
      // The first writer's next edits reach one journal node, which must discard them later.
      List<NodeId> minority =
          List.of(
              BlockStoreServerRoles.NAME_NODES.among(servers).getFirst(),
              random.at("journal").pick(BlockStoreServerRoles.JOURNAL_NODES.among(servers)));
      effects.add(new Effect.Partition(new Cut.Split(new Target.Named(minority))));
    }
    return effects;
  }

  @Override
  public Record draw(List<NodeId> servers, SeededRandom random) {
    StorageConfig drawn =
        new StorageConfigGenerator(
                timeScale(), BlockStoreServerRoles.DATA_NODES.among(servers).size(), random)
            .draw();
    long tenth = drawn.hdfs().blockSize().bytes() / 10;
    return new BlockStoreConfig(
        drawn,
        random.at("preloadedBlocks").pick(List.of(0, 3, 10, 30)),
        new DataSize(tenth * random.at("fileSize").pick(List.of(1, 1, 3, 10, 12, 25))),
        Optional.of(new DataSize(tenth * random.at("appendSize").pick(List.of(1, 1, 2, 6)))),
        Optional.empty());
  }
}
