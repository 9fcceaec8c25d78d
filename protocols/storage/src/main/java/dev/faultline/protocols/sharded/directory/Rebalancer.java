package dev.faultline.protocols.sharded.directory;

import dev.faultline.network.Topology;
import dev.faultline.protocols.sharded.ShardFact.ScheduledChangeSkipped;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ScheduledShardChange;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.PlacementPlanner;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Begins the scheduled changes, and the moves that balance the shards over the members. */
final class Rebalancer {
  private final ShardedClusterSetup cluster;
  private final Topology topology;
  private final ShardRoutingCatalog catalog;
  private final Consumer<Fact> facts;
  private final List<ScheduledShardChange> schedule;
  private final Deque<PlacementPlanner.Relocation> planned;
  private boolean needsPlan;
  private int due;
  private int begun;

  record State(List<PlacementPlanner.Relocation> planned, boolean needsPlan, int due, int begun) {
    static final State INITIAL = new State(List.of(), false, 0, 0);
  }

  Rebalancer(
      State state,
      ShardedClusterSetup cluster,
      Topology topology,
      ShardRoutingCatalog catalog,
      Consumer<Fact> facts) {
    this.cluster = cluster;
    this.topology = topology;
    this.catalog = catalog;
    this.facts = facts;
    schedule = cluster.schedule();
    planned = new ArrayDeque<>(state.planned());
    needsPlan = state.needsPlan();
    due = state.due();
    begun = state.begun();
  }

  State state() {
    return new State(List.copyOf(planned), needsPlan, due, begun);
  }

  /** Drops the plan; the next one is made when the changes in progress have ended. */
  void invalidatePlan() {
    planned.clear();
    needsPlan = true;
  }

  void markDue(int count) {
    due = Math.max(due, count);
  }

  boolean mayMove() {
    return catalog.movesInProgress() < cluster.config().moves().concurrency();
  }

  /** Begins the changes that are due, in order; one that has to wait holds up the rest. */
  void beginScheduled(Roster roster) {
    Partitioner partitioner = cluster.partitioner();
    for (; begun < due; begun++) {
      ScheduledShardChange change = schedule.get(begun);
      Position key = partitioner.position(change.key());
      Shard shard =
          catalog
              .routes()
              .find(change.column().map(partitioner::group).orElse(0), key)
              .orElseThrow();
      if (!catalog.mayChange(shard) || (change.to().isPresent() && !mayMove())) {
        return;
      }
      change.to().ifPresentOrElse(to -> move(shard, to, roster), () -> split(shard, key));
    }
  }

  private void move(Shard shard, List<NodeId> to, Roster roster) {
    if (roster.hasRemovedAny(to) || to.equals(shard.replicas())) {
      facts.accept(new ScheduledChangeSkipped(begun, shard));
    } else {
      catalog.move(shard, to);
    }
  }

  private void split(Shard shard, Position at) {
    if (cluster.config().partitioning().isOrdered() && shard.interval().from().isBefore(at)) {
      catalog.split(shard, at);
    } else {
      facts.accept(new ScheduledChangeSkipped(begun, shard));
    }
  }

  void beginPlanned(Roster roster) {
    if (needsPlan && catalog.isIdle()) {
      needsPlan = false;
      planned.addAll(
          new PlacementPlanner(cluster.config(), roster.members(), topology)
              .plan(catalog.routes().shards()));
    }
    while (!planned.isEmpty() && mayMove()) {
      PlacementPlanner.Relocation next = planned.remove();
      if (catalog.mayChange(next.shard()) && !next.to().equals(next.shard().replicas())) {
        catalog.move(next.shard(), next.to());
      }
    }
  }
}
