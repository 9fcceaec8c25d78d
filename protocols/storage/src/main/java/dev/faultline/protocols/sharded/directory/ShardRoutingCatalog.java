package dev.faultline.protocols.sharded.directory;

import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ShardAudit.RoutesUpdated;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.OwnerSwitched;
import dev.faultline.protocols.sharded.ShardFact.ReshapeStarted;
import dev.faultline.protocols.sharded.ShardMessage.PhaseDone;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.placement.ShardMap;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The directory's routes and the changes in progress. A shard is in at most one change. */
final class ShardRoutingCatalog {
  private final List<Phase> movePhases;
  private final Consumer<Fact> facts;
  private final Consumer<Change> phaseBegan;
  private final ShardMap routes;
  private final SortedMap<Long, Change> changes = new TreeMap<>();
  private final Set<Integer> busy = new HashSet<>();
  private int moves;
  private long lastChange;
  private int lastShard;

  record State(List<Shard> routes, List<Change> changes, long lastChange, int lastShard) {
    static State initial(List<Shard> shards) {
      return new State(shards, List.of(), 0, shards.size());
    }
  }

  ShardRoutingCatalog(
      State state, ShardOwnershipRules rules, Consumer<Fact> facts, Consumer<Change> phaseBegan) {
    this.movePhases = rules.movePhases();
    this.facts = facts;
    this.phaseBegan = phaseBegan;
    routes = new ShardMap(state.routes());
    lastChange = state.lastChange();
    lastShard = state.lastShard();

    state.changes().forEach(this::add);
  }

  State state() {
    return new State(routes.shards(), changes(), lastChange, lastShard);
  }

  ShardMap routes() {
    return routes;
  }

  List<Change> changes() {
    return List.copyOf(changes.values());
  }

  int movesInProgress() {
    return moves;
  }

  boolean isIdle() {
    return busy.isEmpty();
  }

  private boolean isCurrent(Shard shard) {
    return routes.find(shard.group(), shard.interval().from()).equals(Optional.of(shard));
  }

  boolean mayChange(Shard shard) {
    return !busy.contains(shard.id()) && isCurrent(shard);
  }

  /** Begins a move and returns its number. */
  long move(Shard shard, List<NodeId> to) {
    facts.accept(new MoveStarted(lastChange + 1, shard, to));
    begin(movePhases.getFirst(), List.of(shard), List.of(shard.movedTo(to)));
    return lastChange;
  }

  void split(Shard shard, Position at) {
    long version = shard.version() + 1;
    Shard left =
        new Shard(
            shard.id(),
            version,
            shard.group(),
            new Interval(shard.interval().from(), at),
            shard.replicas());
    Shard right =
        new Shard(
            ++lastShard,
            version,
            shard.group(),
            new Interval(at, shard.interval().to()),
            shard.replicas());
    begin(Phase.RESHAPE, List.of(shard), List.of(left, right));
  }

  /** Begins to merge adjacent shards of one replica set. */
  void merge(Shard left, Shard right) {
    long version = Math.max(left.version(), right.version()) + 1;
    Interval both = new Interval(left.interval().from(), right.interval().to());
    begin(
        Phase.RESHAPE,
        List.of(left, right),
        List.of(new Shard(left.id(), version, left.group(), both, left.replicas())));
  }

  /** Aborts a move that has not fenced its source. The shard is free at once. */
  void abort(Change move) {
    remove(move);
    facts.accept(new MoveFinished(move.number(), true));
    enter(move.in(Phase.DISCARD, Change.NOTHING_COPIED));
  }

  boolean awaits(PhaseDone done) {
    Change change = changes.get(done.change());
    return change != null && change.phase() == done.phase();
  }

  /** Ends the awaited phase of a change, and returns the change if it has now succeeded. */
  Optional<Change> advance(PhaseDone done) {
    Change change = Objects.requireNonNull(changes.get(done.change()));
    remove(change);
    if (change.phase() == Phase.RESHAPE) {
      updateRoutes(change);
      return Optional.of(change);
    }
    if (change.phase() == movePhases.getLast()) {
      facts.accept(new MoveFinished(change.number(), false));
      return Optional.of(change);
    }
    if (change.phase() != Phase.DISCARD) {
      enter(change.in(movePhases.get(movePhases.indexOf(change.phase()) + 1), done.copiedUpTo()));
    }
    return Optional.empty();
  }

  private void begin(Phase first, List<Shard> before, List<Shard> after) {
    enter(new Change(++lastChange, first, before, after, Change.NOTHING_COPIED));
  }

  private void enter(Change change) {
    add(change);
    if (change.phase() == Phase.ACTIVATE) {
      facts.accept(new OwnerSwitched(change.number(), change.destination()));
      updateRoutes(change);
    }
    if (change.phase() == Phase.RESHAPE) {
      facts.accept(new ReshapeStarted(change.number(), change.before()));
    }
    phaseBegan.accept(change);
  }

  private void updateRoutes(Change change) {
    change.after().forEach(routes::put);
    facts.accept(new RoutesUpdated(change.number(), change.after()));
  }

  private void add(Change change) {
    changes.put(change.number(), change);
    moves += movePhases.contains(change.phase()) ? 1 : 0;
    lockedBy(change).forEach(shard -> busy.add(shard.id()));
  }

  private void remove(Change change) {
    changes.remove(change.number());
    moves -= movePhases.contains(change.phase()) ? 1 : 0;
    lockedBy(change).forEach(shard -> busy.remove(shard.id()));
  }

  private static List<Shard> lockedBy(Change change) {
    return change.phase() == Phase.DISCARD ? List.of() : change.before();
  }
}
