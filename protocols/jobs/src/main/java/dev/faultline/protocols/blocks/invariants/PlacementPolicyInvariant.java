package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.protocols.blocks.BlockFact.TopologyLoaded;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.placement.CopysetPolicy;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the choice of new and excess replicas against the configured policy. */
final class PlacementPolicyInvariant extends NamedInvariant {
  private final BlockStoreClusterSetup cluster;
  private final int replication;
  private @Nullable PlacementPolicy configured;

  PlacementPolicyInvariant(BlockStoreClusterSetup cluster) {
    super(
        BlockFactSummarizer.GROUP,
        "placement",
        "The placement policy decides which simultaneous failures lose data. Each block that is placed otherwise adds such a combination.",
        List.of(TopologyLoaded.class, TargetsChosen.class, ExcessChosen.class));
    this.cluster = cluster;
    this.replication = cluster.replicas();
  }

  static boolean lacksSecondRack(
      BlockStoreClusterSetup cluster, RackTopology racks, int[] holders) {
    return cluster.config().placement() != PlacementPolicyKind.RANDOM
        && racks.rackCount() > 1
        && holders.length > 1
        && racks.countInRackOf(holders[0], holders) == holders.length;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof TargetsChosen choice) {
      problemOf(choice)
          .ifPresent(problem ->
              violated(verdicts, "%s placed block %d %s", node, choice.block(), problem));
    } else if (fact instanceof ExcessChosen excess) {
      problemOf(excess)
          .ifPresent(problem ->
              violated(
                  verdicts,
                  problem.withPrefix(
                      node
                          + " chose the replica of block "
                          + excess.block()
                          + " on "
                          + excess.node()
                          + " as excess, ")));
    } else if (configured == null && fact instanceof TopologyLoaded(List<Locality> locations)) {
      StorageConfig config = cluster.config();
      configured =
          config
              .placement()
              .policy(
                  RackTopology.of(locations.size(), locations::get),
                  replication,
                  config.effectiveScatterWidth());
    }
  }

  private Optional<String> problemOf(TargetsChosen choice) {
    int[] all = indices(choice.existing());
    int[] unusable = indices(choice.unusable());
    for (int target : indices(choice.targets())) {
      if (DataNodeSets.contains(all, target) || DataNodeSets.contains(unusable, target)) {
        return Optional.of("on a node that is unusable or has it already");
      }
      all = DataNodeSets.with(all, target);
    }
    int[] holders = all;
    IntPredicate free =
        node -> !DataNodeSets.contains(holders, node) && !DataNodeSets.contains(unusable, node);
    if (choice.existing().isEmpty() && holders.length < replication && anyNode(free)) {
      return Optional.of("on too few nodes, although more were usable");
    }
    if (holders.length > Math.max(replication, choice.existing().size())
        && !lacksSecondRack(cluster, racks(), indices(choice.existing()))) {
      return Optional.of("on more nodes than dfs.replication");
    }
    if (holders.length >= replication
        && lacksSecondRack(cluster, racks(), holders)
        && anyNode(free.and(node -> !racks().sameRack(node, holders[0])))) {
      return Optional.of("in one rack, although another was usable");
    }
    if (returnsToARack(choice)) {
      return Optional.of("through a pipeline that leaves a rack and returns to it");
    }
    return choice.targets().isEmpty() ? Optional.empty() : problemWithPolicy(choice, holders, free);
  }

  private Optional<String> problemWithPolicy(
      TargetsChosen choice, int[] holders, IntPredicate free) {
    PlacementPolicyKind placement = cluster.config().placement();
    boolean isNew = choice.existing().isEmpty();
    if (placement != PlacementPolicyKind.RANDOM
        && isNew
        && choice.writer().map(cluster::indexOf).filter(free::test).isPresent()) {
      return Optional.of("without a replica on its writer's node");
    }
    if (placement == PlacementPolicyKind.RACK_AWARE
        && isNew
        && holders.length == 3
        && !racks().sameRack(holders[1], holders[2])) {
      int remote = racks().sameRack(holders[0], holders[1]) ? holders[2] : holders[1];
      if (anyNode(free.and(node -> racks().sameRack(node, remote)))) {
        return Optional.of("with its second and third replica in different racks");
      }
    }
    int[] given = isNew ? new int[] {holders[0]} : indices(choice.existing());
    return choice.unusable().isEmpty() && isInCopyset(given) && !isInCopyset(holders)
        ? Optional.of("on nodes that are not a copyset")
        : Optional.empty();
  }

  private Optional<ViolationMessage> problemOf(ExcessChosen excess) {
    int[] before = indices(excess.holders());
    int[] after = DataNodeSets.without(before, cluster.indexOf(excess.node()));
    if (after.length < replication) {
      return Optional.of(ViolationMessage.of("which leaves fewer replicas than dfs.replication"));
    }
    if (lacksSecondRack(cluster, racks(), after) && !lacksSecondRack(cluster, racks(), before)) {
      return Optional.of(ViolationMessage.of("which leaves all its replicas in one rack"));
    }
    return !isInCopyset(after)
            && Arrays.stream(before)
                .anyMatch(node -> isInCopyset(DataNodeSets.without(before, node)))
        ? Optional.of(ViolationMessage.of("which moves the block out of its copyset"))
        : Optional.empty();
  }

  private boolean returnsToARack(TargetsChosen choice) {
    BitSet left = new BitSet();
    int previous = choice.writer().map(cluster::indexOf).orElse(PlacementPolicy.NONE);
    for (int target : indices(choice.targets())) {
      if (previous != PlacementPolicy.NONE && !racks().sameRack(previous, target)) {
        left.set(racks().rackOf(previous));
      }
      if (left.get(racks().rackOf(target))) {
        return true;
      }
      previous = target;
    }
    return false;
  }

  private boolean isInCopyset(int[] nodes) {
    return configured instanceof CopysetPolicy policy
        && policy.copysetsOf(nodes[0]).stream()
            .anyMatch(copyset ->
                DataNodeSets.filter(nodes, node -> !DataNodeSets.contains(copyset, node)).length
                    == 0);
  }

  private boolean anyNode(IntPredicate condition) {
    return IntStream.range(0, cluster.dataNodes().size()).anyMatch(condition);
  }

  private RackTopology racks() {
    return Objects.requireNonNull(configured).racks();
  }

  private int[] indices(List<NodeId> nodes) {
    int[] indices = new int[nodes.size()];
    Arrays.setAll(indices, i -> cluster.indexOf(nodes.get(i)));
    return indices;
  }
}
