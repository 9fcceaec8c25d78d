package dev.faultline.protocols.blocks.history;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.BlockRemoved;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.TopologyLoaded;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.InitialBlockPlacement;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The history of every block, whatever the name nodes believe. A preloaded block costs nothing
 * until it is first used.
 */
public final class BlockStoreHistory {
  /** The facts that {@link #apply} needs. */
  public static final List<Class<? extends Fact>> FACTS =
      List.of(
          TopologyLoaded.class,
          BlockCommitted.class,
          BlockRemoved.class,
          ReplicaStored.class,
          ReplicaDeleted.class,
          ReplicaDamaged.class,
          CorruptionFound.class,
          Wiped.class);

  private final BlockStoreClusterSetup cluster;
  private final Map<Integer, BlockHistory> blocks = new LinkedHashMap<>();

  /** By data node: the blocks that it has stored during the run. */
  private final Map<Integer, List<BlockHistory>> received = new HashMap<>();

  private @Nullable InitialBlockPlacement layout;
  private long lastCommit;

  public BlockStoreHistory(BlockStoreClusterSetup cluster) {
    this.cluster = cluster;
  }

  /** Returns whether any node has started. Until then no block can be looked up. */
  public boolean hasLayout() {
    return layout != null;
  }

  public InitialBlockPlacement layout() {
    return Objects.requireNonNull(layout);
  }

  /** Returns whether a name node merely repeats a commit that is already known. */
  public boolean isReplay(Fact fact) {
    return fact instanceof BlockCommitted commit && commit.txid() <= lastCommit;
  }

  /** Applies a fact, and returns the blocks that it may have changed. */
  public List<BlockHistory> apply(Fact fact, NodeId reporter) {
    int node = cluster.indexOf(reporter);
    return switch (fact) {
      case TopologyLoaded topology when layout == null -> {
        layout = cluster.layout(topology.dataNodes());
        yield List.of();
      }
      case BlockCommitted commit when !isReplay(commit) -> {
        lastCommit = commit.txid();
        yield change(commit.block().id(), block -> block.commit(commit.block()));
      }
      case ReplicaStored(Block written, Optional<Block> prefix) -> {
        received.computeIfAbsent(node, first -> new ArrayList<>()).add(block(written.id()));
        yield change(written.id(), block -> block.store(node, written, prefix));
      }
      case BlockRemoved removal -> change(removal.block(), BlockHistory::remove);
      case ReplicaDeleted deletion -> change(deletion.block(), block -> block.delete(node));
      case ReplicaDamaged damage -> change(damage.block(), block -> block.damage(node));
      case CorruptionFound found -> change(found.block(), block -> block.detectCorruption(node));
      case Wiped wiped when node != PlacementPolicy.NONE -> {
        List<BlockHistory> affected = blocksEverOn(node);
        affected.forEach(block -> block.wipe(node));
        yield affected;
      }
      default -> List.of();
    };
  }

  public BlockHistory block(int id) {
    return blocks.computeIfAbsent(id, this::initial);
  }

  /** Returns all blocks, except for preloaded ones that have never been used. */
  public Collection<BlockHistory> usedBlocks() {
    return Collections.unmodifiableCollection(blocks.values());
  }

  /** Returns the blocks that a data node has or had, some of them more than once. */
  public List<BlockHistory> blocksEverOn(int node) {
    List<BlockHistory> all = new ArrayList<>(received.getOrDefault(node, List.of()));
    layout().blocksOf(node).forEach(id -> all.add(block(id)));
    return all;
  }

  private List<BlockHistory> change(int id, Consumer<BlockHistory> change) {
    BlockHistory block = block(id);
    change.accept(block);
    return List.of(block);
  }

  private BlockHistory initial(int id) {
    BlockHistory block = new BlockHistory(id);
    if (id < cluster.preloadedBlocks()) {
      block.commit(cluster.preloadedBlock(id));
      for (int node : layout().holders(id)) {
        block.store(node, block.current(), Optional.empty());
      }
    }
    return block;
  }
}
