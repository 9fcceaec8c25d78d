package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Runs the placement policy on the live data nodes. */
record ReplicaTargetChooser(NameNodeState state) {

  /** See {@link PlacementPolicy#chooseTargets}. */
  List<NodeId> choose(int block, int count, int writer, int[] existing, IntPredicate allowed) {
    DataNodeManager nodes = state.dataNodes();
    IntPredicate usable = node -> nodes.isLive(node) && allowed.test(node);
    boolean avoidsStale = nodes.avoidsStaleForWrites();
    TargetsChosen choice =
        attempt(
            block,
            count,
            writer,
            existing,
            avoidsStale ? usable.and(node -> !nodes.isStale(node)) : usable);
    if (avoidsStale && choice.targets().size() < count) {
      choice = attempt(block, count, writer, existing, usable);
    }
    state.context().report(choice);
    return choice.targets();
  }

  private TargetsChosen attempt(
      int block, int count, int writer, int[] existing, IntPredicate usable) {
    List<NodeId> refused = new ArrayList<>();
    IntPredicate recording =
        node -> {
          boolean accepted = usable.test(node);
          if (!accepted) {
            refused.add(state.nodeAt(node));
          }
          return accepted;
        };
    int[] targets =
        state.policy().chooseTargets(count, writer, existing, recording, state.context().random());
    int allowed = allowedInOneRack(existing, targets);
    if (allowed < targets.length) {
      int[] kept = Arrays.copyOf(targets, allowed);
      refused.addAll(
          state
              .cluster()
              .nodesAt(
                  DataNodeSets.filter(
                      state.policy().racks().nodesInRackOf(targets[0]),
                      node -> !DataNodeSets.contains(kept, node))));
      targets = kept;
    }
    return new TargetsChosen(
        block,
        count,
        writer == PlacementPolicy.NONE ? Optional.empty() : Optional.of(state.nodeAt(writer)),
        state.cluster().nodesAt(existing),
        state.cluster().nodesAt(targets),
        refused);
  }

  /** Returns how many of the targets may be used if they would leave all replicas in one rack. */
  private int allowedInOneRack(int[] existing, int[] targets) {
    RackTopology racks = state.policy().racks();
    if (targets.length == 0
        || racks.rackCount() == 1
        || racks.countInRackOf(targets[0], targets) < targets.length
        || racks.countInRackOf(targets[0], existing) < existing.length) {
      return targets.length;
    }
    // A rack counts until all its nodes are declared dead.
    long liveRacks =
        IntStream.range(0, racks.nodeCount())
            .filter(state.dataNodes()::isLive)
            .map(racks::rackOf)
            .distinct()
            .count();
    return Math.max(0, state.policy().maxInOneRack((int) liveRacks) - existing.length);
  }
}
