package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Runs the placement policy on the live data nodes. */
record ReplicaTargetChooser(NameNodeState state) {

  /** See {@link PlacementPolicy#chooseTargets}. */
  List<NodeId> choose(int block, int count, int writer, int[] existing, IntPredicate allowed) {
    DataNodeManager nodes = state.dataNodes();
    IntPredicate usable = node -> nodes.isLive(node) && allowed.test(node);
    boolean avoidsStale = state.cluster().hdfs().avoidStaleForWrites();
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
    return new TargetsChosen(
        block,
        count,
        writer == PlacementPolicy.NONE ? Optional.empty() : Optional.of(state.nodeAt(writer)),
        state.cluster().nodesAt(existing),
        state.cluster().nodesAt(targets),
        refused);
  }
}
