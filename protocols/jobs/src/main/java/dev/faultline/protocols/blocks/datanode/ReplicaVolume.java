package dev.faultline.protocols.blocks.datanode;

import dev.faultline.disk.Volume;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.InitialBlockPlacement;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The finalized replicas on a data node's disk, as changes to the preloaded ones. A replica is
 * moved here atomically after its sync, so a crash loses only the writes in progress.
 */
final class ReplicaVolume implements Volume {
  private final BlockStoreClusterSetup cluster;
  private final InitialBlockPlacement layout;
  private final int node;
  private final boolean preloaded;
  private final LongSupplier virtualTime;

  /** An empty value is a preloaded replica that has been deleted. */
  private final Map<Integer, Optional<Replica>> changes = new LinkedHashMap<>();

  private @Nullable List<ReplicaDamaged> unreportedDamage;

  /** The newest epoch of a name node. */
  long epoch = BlockStoreClusterSetup.FIRST_EPOCH;

  /** The next step of the block scanner, so that frequent restarts do not starve some replicas. */
  int scanCursor;

  ReplicaVolume(
      BlockStoreClusterSetup cluster,
      InitialBlockPlacement layout,
      int node,
      boolean preloaded,
      LongSupplier virtualTime) {
    this.cluster = cluster;
    this.layout = layout;
    this.node = node;
    this.preloaded = preloaded;
    this.virtualTime = virtualTime;
  }

  Optional<Replica> get(int block) {
    Optional<Replica> changed = changes.get(block);
    if (changed != null) {
      return changed;
    }
    return wasPreloaded(block)
        ? Optional.of(new Replica(cluster.preloadedBlock(block), Optional.empty()))
        : Optional.empty();
  }

  void put(Replica replica) {
    changes.put(replica.written().id(), Optional.of(replica));
  }

  void remove(int block) {
    if (wasPreloaded(block)) {
      changes.put(block, Optional.empty());
    } else {
      changes.remove(block);
    }
  }

  /** Returns the replicas of the selected blocks. */
  List<Replica> list(IntPredicate selected) {
    List<Replica> replicas = new ArrayList<>();
    if (preloaded) {
      layout
          .blocksOf(node)
          .forEach(block -> {
            if (selected.test(block) && !changes.containsKey(block)) {
              replicas.add(new Replica(cluster.preloadedBlock(block), Optional.empty()));
            }
          });
    }
    changes.forEach((block, replica) -> {
      if (selected.test(block)) {
        replica.ifPresent(replicas::add);
      }
    });
    return replicas;
  }

  /** Tells checks and meters what faults have damaged; a fault itself cannot report facts. */
  void reportDamage(Context<?> context) {
    if (unreportedDamage != null) {
      unreportedDamage.forEach(context::report);
      unreportedDamage = null;
    }
  }

  @Override
  public int crash(RandomGenerator random) {
    return 0;
  }

  @Override
  public boolean rot(Share share, RandomGenerator random) {
    long key = random.nextLong();
    List<Replica> hit =
        list(block -> RandomValues.chance(Hash.mix(Hash.combine(key, block)), share.value()));
    List<ReplicaDamaged> facts = unreportedDamage == null ? new ArrayList<>() : unreportedDamage;
    for (Replica replica : hit) {
      if (replica.damage() == 0) {
        put(new Replica(replica.written(), replica.prefix(), key | 1, false));
        facts.add(new ReplicaDamaged(replica.written().id(), virtualTime.getAsLong()));
      }
    }
    unreportedDamage = facts;
    return !hit.isEmpty();
  }

  private boolean wasPreloaded(int block) {
    return preloaded && layout.holds(node, block);
  }
}
