package dev.faultline.protocols.sharded.server;

import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardAudit.ReadExecuted;
import dev.faultline.protocols.sharded.ShardAudit.ShardContents;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardMessage.Request;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.StoredReply;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One node's copy of one version of a shard. */
final class ShardReplica {
  private final ShardedClusterSetup cluster;
  private final Shard shard;
  private final CellStore cells;
  private final ReplyCache<TableResult> replies = new ReplyCache<>(Integer.MAX_VALUE);
  private ReplicaState state;
  private int writes;

  /** Precedes the replica's cells in a snapshot. */
  record Header(Shard shard, ReplicaState state, int writes, List<StoredReply> replies) {}

  ShardReplica(
      ShardedClusterSetup cluster, Shard shard, ReplicaState state, List<Position> preloaded) {
    this.cluster = cluster;
    this.shard = shard;
    this.state = state;
    this.cells = new CellStore(cluster.columns(shard), preloaded, cluster.config().table().rows());
  }

  ShardReplica(ShardedClusterSetup cluster, Header header) {
    this(cluster, header.shard(), header.state(), List.of());
    writes = header.writes();
    absorb(List.of(), header.replies());
  }

  Shard shard() {
    return shard;
  }

  CellStore cells() {
    return cells;
  }

  ReplicaState state() {
    return state;
  }

  void enter(ReplicaState next) {
    state = next;
  }

  /** Returns the stamp of the last write. Versions rise, so stamps do across moves too. */
  long stamp() {
    return shard.version() << Integer.SIZE | writes;
  }

  long bytes() {
    return cells.values() * cluster.valueBytes();
  }

  List<StoredReply> replies() {
    return List.copyOf(replies.snapshot(StoredReply::new));
  }

  Header header() {
    return new Header(shard, state, writes, replies());
  }

  ShardContents contents() {
    return new ShardContents(shard, writes, cells.all(), replies());
  }

  /** Takes over those cells of another shard that belong to this one, and its replies. */
  void absorb(List<StoredCell> otherCells, List<StoredReply> otherReplies) {
    otherCells.stream().filter(cell -> shard.interval().contains(cell.row())).forEach(cells::put);
    otherReplies.forEach(reply -> replies.complete(reply.id(), reply.result()));
  }

  /** Returns the result; empty for a write whose session has gone on to a later one. */
  Optional<TableResult> execute(Request request, Consumer<Fact> facts) {
    RequestId id = request.id();
    TableOperation operation = request.operation();
    if (!(operation instanceof TableOperation.Write write)) {
      facts.accept(new ReadExecuted(shard, request.shard()));
      return Optional.of(apply(operation));
    }
    if (id.number() > replies.lastNumber(id.session())) {
      facts.accept(new WriteApplied(shard, ++writes, id, write));
      TableResult result = apply(write);
      replies.complete(id, result);
      return Optional.of(result);
    }
    return replies.reply(id);
  }

  private TableResult apply(TableOperation operation) {
    return switch (operation) {
      case TableOperation.Get get -> new TableResult.Found(value(get));
      case TableOperation.Put put -> store(put, Optional.of(put.value()));
      case TableOperation.Delete delete -> store(delete, Optional.empty());
      case TableOperation.CompareAndSet swap -> compareAndSet(swap);
      case TableOperation.GetRow get -> values(cells.row(position(get.key())));
      case TableOperation.MultiGet get ->
          column(get.keys().stream().map(this::position), get.column());
      case TableOperation.Scan scan ->
          column(
              cells
                  .rows(cluster.partitioner().covering(scan.from(), scan.to()))
                  .filter(row -> scan.covers(row.key())),
              scan.column());
    };
  }

  private TableResult compareAndSet(TableOperation.CompareAndSet swap) {
    boolean matches = value(swap).equals(Optional.of(swap.expected()));
    if (matches) {
      store(swap, Optional.of(swap.value()));
    }
    return new TableResult.Swapped(matches);
  }

  private Position position(String key) {
    return cluster.partitioner().position(key);
  }

  private Optional<String> value(TableOperation.Point point) {
    return cells.get(position(point.key()), point.column()).flatMap(StoredCell::value);
  }

  private TableResult store(TableOperation.Write write, Optional<String> value) {
    cells.put(new StoredCell(position(write.key()), write.column(), value, stamp()));
    return new TableResult.Written();
  }

  private TableResult column(Stream<Position> rows, String column) {
    return values(rows.flatMap(row -> cells.get(row, column).stream()));
  }

  private static TableResult values(Stream<StoredCell> found) {
    return new TableResult.Cells(
        found
            .filter(cell -> cell.value().isPresent())
            .map(cell ->
                new TableResult.CellValue(
                    cell.row().key(), cell.column(), cell.value().orElseThrow()))
            .toList());
  }
}
