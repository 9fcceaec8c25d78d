package dev.faultline.protocols.blocks.namespace;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The committed version of each block. Preloaded blocks take no memory until they change. */
public final class BlockVersions {
  private final BlockStoreClusterSetup cluster;
  private final Map<Integer, Block> written = new HashMap<>();
  private final BitSet removed = new BitSet();
  private final BitSet underConstruction = new BitSet();
  private int nextId;
  private int count;

  BlockVersions(BlockStoreClusterSetup cluster) {
    this.cluster = cluster;
    this.nextId = cluster.preloadedBlocks();
    this.count = nextId;
  }

  /** Returns null for a block that is removed, or not yet committed. */
  public @Nullable Block committed(int id) {
    Block block = written.get(id);
    return block == null && id < cluster.preloadedBlocks() && !removed.get(id)
        ? cluster.preloadedBlock(id)
        : block;
  }

  public boolean isRemoved(int id) {
    return removed.get(id);
  }

  public boolean isUnderConstruction(int id) {
    return underConstruction.get(id);
  }

  /** Returns the number of committed blocks. */
  public int count() {
    return count;
  }

  int newId() {
    return nextId++;
  }

  void setUnderConstruction(int id, boolean value) {
    underConstruction.set(id, value);
  }

  void commit(Block block) {
    if (committed(block.id()) == null) {
      count++;
    }
    written.put(block.id(), block);
    underConstruction.clear(block.id());
  }

  void remove(int id) {
    if (committed(id) != null) {
      count--;
    }
    written.remove(id);
    removed.set(id);
  }
}
