package dev.faultline.protocols.sharded.client;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.protocols.sharded.table.TableResult.CellValue;
import dev.faultline.protocols.sharded.table.TableResult.Cells;
import dev.faultline.protocols.sharded.table.TableResult.Missing;
import dev.faultline.protocols.sharded.table.TableResult.Partial;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/** An operation that waits for shards, and the cells that it has gathered. */
final class PendingTableOperation {
  private static final Comparator<CellValue> IN_ORDER =
      Comparator.comparing(CellValue::key, NaturalOrder::compare).thenComparing(CellValue::column);

  /** The id of every attempt of a write, at whichever shard; empty for a read. */
  final Optional<RequestId> writeId;

  final OperationLabels labels;
  final Consumer<Outcome<TableResult>> done;
  final SequencedSet<ShardRequestAttempts> calls = LinkedHashSet.newLinkedHashSet(1);

  private final ShardedConfig config;
  private final List<CellValue> cells = new ArrayList<>();
  private boolean hasAnswer;
  private boolean acceptsPartial;

  PendingTableOperation(
      ShardedConfig config,
      Optional<RequestId> writeId,
      OperationLabels labels,
      Consumer<Outcome<TableResult>> done) {
    this.config = config;
    this.writeId = writeId;
    this.labels = labels;
    this.done = done;
  }

  /** Adds an answer. A shard that has merged also returns cells that belong to other calls. */
  void gather(Interval interval, Cells answer) {
    hasAnswer = true;
    answer.cells().stream()
        .filter(cell -> interval.contains(Position.of(cell.key(), isHashed())))
        .forEach(cells::add);
  }

  void acceptPartial() {
    acceptsPartial = true;
  }

  /** Returns a query's result, if it is ready. A partial one needs at least one shard's answer. */
  Optional<TableResult> result() {
    if (!calls.isEmpty() && !(acceptsPartial && hasAnswer)) {
      return Optional.empty();
    }
    cells.sort(IN_ORDER);
    return Optional.of(
        calls.isEmpty()
            ? new Cells(cells)
            : new Partial(cells, calls.stream().map(this::missing).toList()));
  }

  private Missing missing(ShardRequestAttempts call) {
    return new Missing(
        config.groups().get(call.part.shard().group()), call.part.interval(), isHashed());
  }

  private boolean isHashed() {
    return !config.partitioning().isOrdered();
  }
}
