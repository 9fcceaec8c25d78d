package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.CommandsAccepted;
import dev.faultline.protocols.blocks.BlockFact.DataNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.MetadataFact.EditsSynced;
import dev.faultline.protocols.blocks.MetadataFact.PromiseSynced;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Each epoch has one active name node, and no journal node or data node goes back to an older
 * epoch.
 */
final class EpochFencingInvariant extends NamedInvariant {
  private final int majority;
  private final NodeIdMap<Long> newestEpoch = new NodeIdMap<>();

  /** Like {@link #newestEpoch}, but also for name nodes, and not reset by a wipe. */
  private final NodeIdMap<Long> reachedEpoch = new NodeIdMap<>();

  private final Map<Long, Set<NodeId>> promises = new HashMap<>();
  private final Map<Long, Sighting> activations = new HashMap<>();

  EpochFencingInvariant(int majority) {
    super(
        MetadataInvariants.about(fact -> "the epoch"),
        "fencing",
        "Two name nodes that are both obeyed can overwrite each other's edits, and delete different replicas of one block until none is left.",
        List.of(
            PromiseSynced.class,
            EditsSynced.class,
            BecameActive.class,
            CommandsAccepted.class,
            DataNodeStarted.class,
            ExcessChosen.class));
    this.majority = majority;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EditsSynced synced -> obeys(synced.epoch(), node, verdicts);
      case CommandsAccepted accepted -> obeys(accepted.epoch(), node, verdicts);
      case PromiseSynced promise -> {
        promises.computeIfAbsent(promise.epoch(), first -> new HashSet<>()).add(node);
        obeys(promise.epoch(), node, verdicts);
      }
      case BecameActive active -> activates(active.term(), node, verdicts);
      case ExcessChosen excess -> deletes(excess, node, verdicts);
      case DataNodeStarted started when started.blankDisk() -> newestEpoch.remove(node);
      default -> {}
    }
  }

  private void obeys(long epoch, NodeId node, Verdicts verdicts) {
    reachedEpoch.put(node, Math.max(epoch, reachedBy(node)));
    Long previous = newestEpoch.put(node, epoch);
    if (previous != null && epoch < previous) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s accepted a command from the name node of epoch %d after one of the newer epoch %d",
              node, epoch, previous));
    }
  }

  private void deletes(ExcessChosen excess, NodeId node, Verdicts verdicts) {
    if (excess.holders().stream().anyMatch(holder -> reachedBy(holder) < reachedBy(node))) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s chose an excess replica of block %d for deletion while a data node with a replica still followed an earlier name node",
              node, excess.block()));
    }
  }

  private long reachedBy(NodeId node) {
    return reachedEpoch.getOrDefault(node, BlockStoreClusterSetup.FIRST_EPOCH);
  }

  private void activates(long epoch, NodeId node, Verdicts verdicts) {
    reachedEpoch.put(node, epoch);
    Sighting other = activations.put(epoch, verdicts.sighting());
    if (other != null) {
      verdicts.violated(
          List.of(other, verdicts.sighting()),
          "%s and %s both became active in epoch %d",
          other.node(),
          node,
          epoch);
    } else if (epoch != BlockStoreClusterSetup.FIRST_EPOCH
        && promises.getOrDefault(epoch, Set.of()).size() < majority) {
      violated(
          verdicts,
          "%s became active in epoch %d without the promises of a majority of journal nodes",
          node,
          epoch);
    }
  }
}
