package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Locality;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.sharded.ShardAudit.PlacementRequested;
import dev.faultline.protocols.sharded.ShardAudit.RoutesUpdated;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.ReshapeStarted;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.ShardMap;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that at rest every change has ended, removed nodes hold no shard, and the shards are
 * balanced, unless a scheduled move came after the last reason to rebalance.
 */
final class PlacementConvergenceInvariant extends PropertyChecker {
  final CheckedProperty property =
      property(
              "sharded-store/placement-converges",
              "A change that never ends can leave keys unavailable, or on a server that is to be retired.")
          .checkedAtRest();

  private final ShardedConfig config;
  private final ShardMap routes = new ShardMap(List.of());
  private final SortedMap<Long, Sighting> unfinished = new TreeMap<>();
  private final Set<NodeId> removed = new HashSet<>();
  private final Map<NodeId, Locality> localities = new HashMap<>();
  private PlacementRequested requested;
  private long lastChange;
  private boolean mustBalance;

  PlacementConvergenceInvariant(ShardedClusterSetup cluster) {
    super(
        List.of(
            ServerStarted.class,
            MoveStarted.class,
            MoveFinished.class,
            ReshapeStarted.class,
            RoutesUpdated.class,
            PlacementRequested.class));
    this.config = cluster.config();
    this.requested = new PlacementRequested(0, cluster.servers());
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    property.evaluated();
    switch (fact) {
      case ServerStarted started -> {
        if (localities.isEmpty()) {
          started.shards().forEach(routes::put);
        }
        localities.put(node, started.locality());
      }
      case MoveStarted start when start.move() > lastChange -> {
        begin(start.move());
        mustBalance &= !mayBeScheduled(start);
      }
      case ReshapeStarted start when start.change() > lastChange -> {
        begin(start.change());
        mustBalance = true;
      }
      case MoveFinished end -> unfinished.remove(end.move());
      case RoutesUpdated update -> {
        update.shards().forEach(routes::putIfNewer);
        unfinished.computeIfPresent(
            update.change(), (change, start) -> start.fact() instanceof MoveStarted ? start : null);
      }
      case PlacementRequested next when next.command() > requested.command() -> {
        removed.addAll(requested.members());
        next.members().forEach(removed::remove);
        requested = next;
        mustBalance = true;
      }
      default -> {}
    }
  }

  private void begin(long change) {
    lastChange = change;
    unfinished.put(change, sighting());
  }

  private boolean mayBeScheduled(MoveStarted move) {
    return config.schedule().stream()
        .anyMatch(change -> change.to().equals(Optional.of(move.to())));
  }

  @Override
  protected boolean isQuiescent() {
    return unfinished.isEmpty();
  }

  /** The directory begins the next change as it ends one, so no balancing is left to wait for. */
  @Override
  protected void checkAtRest() {
    if (isQuiescent()) {
      misplacement().ifPresent(property::violated);
    } else {
      property.violated(
          unfinished.firstEntry().getValue(),
          ViolationMessage.of(
              "the shard move, split or merge with the number %s has not finished, although the faults have ended",
              unfinished.firstKey()));
    }
  }

  private Optional<ViolationMessage> misplacement() {
    return routes.shards().stream()
        .filter(shard -> !Collections.disjoint(removed, shard.replicas()))
        .findFirst()
        .map(shard -> ViolationMessage.of("%s is still on a removed server", shard))
        .or(this::wrongReplicaCount)
        .or(this::imbalance);
  }

  private Optional<ViolationMessage> wrongReplicaCount() {
    return routes.shards().stream()
        .filter(shard -> shard.replicas().stream().distinct().count() != config.replicas())
        .findFirst()
        .map(shard ->
            ViolationMessage.of(
                "%s is not on exactly %s different servers, as 'replicas' requires",
                shard, config.replicas()));
  }

  private Optional<ViolationMessage> imbalance() {
    return mustBalance
        ? new BalancedPlacementOracle(
                routes.shards(),
                requested.members(),
                node -> localities.getOrDefault(node, Locality.NOWHERE))
            .defect(config.partitioning())
        : Optional.empty();
  }
}
