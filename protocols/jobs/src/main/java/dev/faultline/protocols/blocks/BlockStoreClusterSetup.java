package dev.faultline.protocols.blocks;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import dev.faultline.values.Require;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes of a block store know before the run: settings, addresses, rules and preloaded
 * files.
 */
public final class BlockStoreClusterSetup {

  /** The epoch in which the first name node is active when a run starts. */
  public static final long FIRST_EPOCH = 1;

  /** The incarnation and the registration with which all data nodes are known when a run starts. */
  public static final long INITIAL_ID = 0;

  private final StorageConfig config;
  private final BlockStoreSafetyRules rules;
  private final List<NodeId> dataNodes;
  private final List<NodeId> nameNodes;
  private final List<NodeId> journalNodes;
  private final List<PreloadedFile> files;
  private final NodeIdMap<Integer> indices = new NodeIdMap<>();

  /** The first block of each preloaded file, followed by the number of all their blocks. */
  private final int[] firstBlocks;

  /** A cache of a pure function, so sharing it passes no information between nodes or runs. */
  private @Nullable CachedLayout cached;

  private record CachedLayout(Topology topology, InitialBlockPlacement layout) {}

  /**
   * Creates a cluster. The blocks of the files, none of which is empty, are numbered from 0 in
   * order.
   */
  public BlockStoreClusterSetup(
      StorageConfig config,
      BlockStoreSafetyRules rules,
      List<NodeId> dataNodes,
      List<NodeId> nameNodes,
      List<NodeId> journalNodes,
      List<PreloadedFile> files) {
    this.config = config;
    this.rules = rules;
    this.dataNodes = List.copyOf(dataNodes);
    this.nameNodes = List.copyOf(nameNodes);
    this.journalNodes = List.copyOf(journalNodes);
    this.files = List.copyOf(files);
    dataNodes.forEach(node -> indices.add(node, indices.size()));
    firstBlocks = new int[files.size() + 1];
    for (int i = 0; i < files.size(); i++) {
      Require.atLeast(1, "the length of a preloaded file", files.get(i).length());
      firstBlocks[i + 1] =
          Math.toIntExact(firstBlocks[i] + Math.ceilDiv(files.get(i).length(), blockBytes()));
    }
  }

  public StorageConfig config() {
    return config;
  }

  public HdfsConfig hdfs() {
    return config.hdfs();
  }

  /**
   * Returns the replicas of a complete block: {@code dfs.replication}, or one on each data node.
   */
  public int replicas() {
    return Math.min(hdfs().replication(), dataNodes.size());
  }

  public long blockBytes() {
    return hdfs().blockSize().bytes();
  }

  public BlockStoreSafetyRules rules() {
    return rules;
  }

  public List<NodeId> dataNodes() {
    return dataNodes;
  }

  public List<NodeId> nameNodes() {
    return nameNodes;
  }

  public List<NodeId> journalNodes() {
    return journalNodes;
  }

  /** Returns the index of a data node, or {@link PlacementPolicy#NONE} for any other node. */
  public int indexOf(NodeId node) {
    return indices.getOrDefault(node, PlacementPolicy.NONE);
  }

  /** Returns the data nodes with these indices. */
  public List<NodeId> nodesAt(int[] indices) {
    NodeId[] nodes = new NodeId[indices.length];
    Arrays.setAll(nodes, i -> dataNodes.get(indices[i]));
    return List.of(nodes);
  }

  public List<PreloadedFile> preloadedFiles() {
    return files;
  }

  /**
   * Returns the number of preloaded blocks. Blocks that are written later have the following ids.
   */
  public int preloadedBlocks() {
    return firstBlocks[files.size()];
  }

  /** Returns the ids of the blocks of the preloaded file with this index. */
  public IntStream blocksOfFile(int file) {
    return IntStream.range(firstBlocks[file], firstBlocks[file + 1]);
  }

  /** Returns the initial version of a preloaded block. */
  public Block preloadedBlock(int id) {
    int found = Arrays.binarySearch(firstBlocks, id);
    int file = found >= 0 ? found : -found - 2;
    long remaining = files.get(file).length() - (id - firstBlocks[file]) * blockBytes();
    return new Block(id, 0, Math.min(blockBytes(), remaining), Hash.mix(id + 1L));
  }

  /** Returns the layout on a node's topology. */
  public InitialBlockPlacement layout(Context<?> node) {
    return layout(node.topology());
  }

  /** HDFS's racks are the widest failure domains that separate data nodes. */
  private InitialBlockPlacement layout(Topology topology) {
    CachedLayout known = cached;
    if (known == null || !known.topology().equals(topology)) {
      List<Locality> locations = dataNodes.stream().map(topology::locality).toList();
      List<Locality> racks = FailureDomains.asRacks(locations);
      known = new CachedLayout(topology, layout(racks));
      cached = known;
    }
    return known.layout();
  }

  /** Returns the data nodes of each preloaded block. */
  public List<List<NodeId>> initialPlacement(Topology topology) {
    InitialBlockPlacement layout = layout(topology);
    return IntStream.range(0, preloadedBlocks())
        .mapToObj(block -> nodesAt(layout.holders(block)))
        .toList();
  }

  /** Returns the layout for these locations of the data nodes. */
  public InitialBlockPlacement layout(List<Locality> localities) {
    CachedLayout known = cached;
    if (known != null && known.layout().localities().equals(localities)) {
      return known.layout();
    }
    int replication = replicas();
    RackTopology racks = RackTopology.of(localities.size(), localities::get);
    PlacementPolicy policy =
        rules
            .placement(config.placement())
            .policy(racks, replication, config.effectiveScatterWidth());
    return new InitialBlockPlacement(localities, policy, replication, preloadedBlocks());
  }
}
