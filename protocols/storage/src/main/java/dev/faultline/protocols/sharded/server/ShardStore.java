package dev.faultline.protocols.sharded.server;

import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardAudit.ChunkCommitted;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.ShardFenced;
import dev.faultline.protocols.sharded.ShardFact.ShardSplit;
import dev.faultline.protocols.sharded.ShardFact.ShardsMerged;
import dev.faultline.protocols.sharded.ShardFact.SourceDeleted;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Ingest;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.ShardMessage.Request;
import dev.faultline.protocols.sharded.ShardMessage.Response;
import dev.faultline.protocols.sharded.ShardMessage.RunPhase;
import dev.faultline.protocols.sharded.ShardMessage.ToReplica;
import dev.faultline.protocols.sharded.ShardMessage.WrongShard;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state machine of a replica set: all its shards. Its operations are {@link Request}, which has
 * a response, and {@link Ingest} and {@link RunPhase}, which may be repeated or arrive late.
 */
final class ShardStore implements StateMachine<ToReplica, Optional<Response>> {
  private final ShardedClusterSetup cluster;
  private final Consumer<Fact> facts;
  private final Consumer<Shard> resized;
  private final ReplicasById replicas = new ReplicasById();

  /** By shard id. It outlives the replica, so that a late chunk cannot bring that back. */
  private final SortedMap<Integer, LastChange> lastChanges = new TreeMap<>();

  /** The latest change of a shard here, and the shards to which it sends stale clients. */
  private record LastChange(int shard, long number, List<Shard> successors) {}

  /**
   * @param resized is told of each new shard and each write
   */
  ShardStore(
      ShardedClusterSetup cluster,
      List<Shard> initial,
      Consumer<Fact> facts,
      Consumer<Shard> resized) {
    this.cluster = cluster;
    this.facts = facts;
    this.resized = resized;
    for (Shard shard : initial) {
      replicas.put(
          new ShardReplica(
              cluster, shard, ReplicaState.SERVING, cluster.preloadedRows(shard.interval())));
    }
  }

  List<Shard> shards() {
    return replicas.values().stream().map(ShardReplica::shard).toList();
  }

  /** Returns the replica of exactly this version. */
  Optional<ShardReplica> replica(Shard shard) {
    return Optional.ofNullable(replicas.get(shard.id()))
        .filter(held -> held.shard().version() == shard.version());
  }

  /** Returns the replica that may serve requests with this route. */
  Optional<ShardReplica> serving(Shard route) {
    ShardOwnershipRules rules = cluster.rules();
    ShardReplica held = replicas.get(route.id());
    return held != null && rules.isCurrent(route, held.shard()) && rules.serves(held.state())
        ? Optional.of(held)
        : Optional.empty();
  }

  WrongShard redirect(Request request) {
    LastChange last = lastChanges.get(request.shard().id());
    List<Shard> known = last == null ? List.of() : last.successors();
    return new WrongShard(
        request.id(),
        request.shard(),
        known.stream().filter(shard -> shard.version() > request.shard().version()).toList());
  }

  @Override
  public boolean isRead(ToReplica operation) {
    return operation instanceof Request request
        && !(request.operation() instanceof TableOperation.Write);
  }

  @Override
  public Optional<Response> execute(ToReplica operation) {
    if (operation instanceof Request request) {
      return serve(request);
    }
    if (operation instanceof Ingest chunk) {
      facts.accept(new ChunkCommitted(chunk.chunk()));
      incoming(chunk.chunk().move(), chunk.destination())
          .ifPresent(replica -> replica.absorb(chunk.cells(), chunk.replies()));
    } else {
      run(((RunPhase) operation).change());
    }
    return Optional.empty();
  }

  private Optional<Response> serve(Request request) {
    Optional<ShardReplica> replica = serving(request.shard());
    if (replica.isEmpty()) {
      return Optional.of(redirect(request));
    }
    if (!isRead(request)) {
      resized.accept(request.shard());
    }
    return replica
        .get()
        .execute(request, facts)
        .map(result ->
            new Reply(
                request.id(),
                request.shard(),
                result,
                ShardMessage.HEADER_BYTES + values(result) * cluster.valueBytes()));
  }

  private static int values(TableResult result) {
    return switch (result) {
      case TableResult.Found found -> found.value().isPresent() ? 1 : 0;
      case TableResult.Cells found -> found.cells().size();
      default -> 0;
    };
  }

  private void run(Change change) {
    switch (change.phase()) {
      case COPY -> {} // changes nothing at the source
      case FENCE -> replica(change.source()).ifPresent(replica -> fence(change, replica));
      case ACTIVATE ->
          incoming(change.number(), change.destination())
              .ifPresent(replica -> activate(change, replica));
      case DELETE -> delete(change);
      case DISCARD ->
          incoming(change.number(), change.destination())
              .ifPresent(replica -> replicas.remove(replica.shard().id()));
      case RESHAPE -> reshape(change);
    }
  }

  /** Returns the replica that a move fills, which its first command creates. */
  private Optional<ShardReplica> incoming(long move, Shard shard) {
    LastChange last = lastChanges.get(shard.id());
    if (last == null || last.number() < move) {
      lastChanges.put(shard.id(), new LastChange(shard.id(), move, List.of()));
      replicas.put(new ShardReplica(cluster, shard, ReplicaState.INCOMING, List.of()));
    }
    return last != null && last.number() > move ? Optional.empty() : replica(shard);
  }

  private void fence(Change move, ShardReplica replica) {
    if (replica.state() == ReplicaState.SERVING) {
      replica.enter(ReplicaState.FENCED);
      facts.accept(new ShardFenced(move.number(), replica.shard()));
    }
  }

  private void activate(Change move, ShardReplica replica) {
    if (replica.state() == ReplicaState.INCOMING) {
      beginServing(replica);
      facts.accept(new ShardActivated(move.number(), replica.shard()));
    }
  }

  private void beginServing(ShardReplica replica) {
    replica.enter(ReplicaState.SERVING);
    facts.accept(replica.contents());
    resized.accept(replica.shard());
  }

  private void delete(Change move) {
    if (replica(move.source()).isPresent()) {
      removeOriginals(move);
      facts.accept(new SourceDeleted(move.number(), move.source()));
    }
  }

  private void removeOriginals(Change change) {
    for (Shard shard : change.before()) {
      replicas.remove(shard.id());
      lastChanges.put(shard.id(), new LastChange(shard.id(), change.number(), change.after()));
    }
  }

  private void reshape(Change change) {
    List<ShardReplica> originals =
        change.before().stream().flatMap(shard -> replica(shard).stream()).toList();
    if (originals.isEmpty()) {
      return;
    }
    removeOriginals(change);
    facts.accept(
        change.after().size() > 1
            ? new ShardSplit(
                change.number(),
                change.source(),
                change.after().getFirst(),
                change.after().getLast())
            : new ShardsMerged(
                change.number(),
                change.before().getFirst(),
                change.before().getLast(),
                change.destination()));
    for (Shard shard : change.after()) {
      ShardReplica replica = new ShardReplica(cluster, shard, ReplicaState.INCOMING, List.of());
      originals.forEach(original ->
          replica.absorb(
              original.cells().all(), cluster.rules().inheritedReplies(original.replies())));
      replicas.put(replica);
      beginServing(replica);
    }
  }

  @Override
  public List<Item> snapshot() {
    List<Object> pieces = new ArrayList<>(lastChanges.values());
    for (ShardReplica replica : replicas.values()) {
      pieces.add(replica.header());
      pieces.addAll(replica.cells().all());
    }
    return pieces.stream().<Item>map(Item.Piece::new).toList();
  }

  @Override
  public void restore(List<Item> snapshot) {
    replicas.clear();
    lastChanges.clear();
    for (Item item : snapshot) {
      switch (((Item.Piece) item).state()) {
        case LastChange last -> lastChanges.put(last.shard(), last);
        case ShardReplica.Header header -> replicas.put(new ShardReplica(cluster, header));
        case StoredCell cell -> replicas.values().getLast().cells().put(cell);
        default ->
            throw new IllegalArgumentException(
                "unexpected record in a snapshot of a shard: " + item);
      }
    }
    replicas.values().stream()
        .filter(replica -> replica.state() != ReplicaState.INCOMING)
        .forEach(replica -> facts.accept(replica.contents()));
  }
}
