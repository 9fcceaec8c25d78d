package dev.faultline.protocols.sharded.table;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.GetRow;
import dev.faultline.protocols.sharded.table.TableOperation.MultiGet;
import dev.faultline.protocols.sharded.table.TableOperation.Point;
import dev.faultline.protocols.sharded.table.TableOperation.Scan;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.protocols.sharded.table.TableResult.CellValue;
import dev.faultline.protocols.sharded.table.TableResult.Cells;
import dev.faultline.protocols.sharded.table.TableResult.Found;
import dev.faultline.protocols.sharded.table.TableResult.Missing;
import dev.faultline.protocols.sharded.table.TableResult.Partial;
import dev.faultline.protocols.sharded.table.TableResult.Swapped;
import dev.faultline.service.MultiPartOperationService;
import dev.faultline.values.NaturalOrder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Replaces each query of a history by a get of every cell that it returned or might have returned.
 * A cell can exist only if it was preloaded or written, so the cost is that of complete answers.
 */
final class QueryHistoryRewriter {
  private final List<Operation> history;
  private final NavigableSet<String> keys = new TreeSet<>(NaturalOrder::compare);
  private final SortedSet<String> columns = new TreeSet<>();
  private final int preloadedRows;
  private long lastProcess;

  QueryHistoryRewriter(List<Operation> history, Optional<TableSettings> table) {
    this.history = history;
    preloadedRows = table.map(TableSettings::rows).orElseGet(() -> lastPreloadedRowSeen(history));
    table.ifPresent(known -> columns.addAll(known.columns()));
    boolean hasScans = history.stream().anyMatch(each -> each.operation() instanceof Scan);
    if (hasScans) {
      PreloadedRows.keys(preloadedRows).forEach(keys::add);
    }
    for (Operation operation : history) {
      lastProcess = Math.max(lastProcess, operation.process());
      if (operation.operation() instanceof Write write
          && !(operation.outcome() instanceof Outcome.Failed)) {
        if (hasScans) {
          keys.add(write.key());
        }
        columns.add(write.column());
      }
    }
  }

  private static int lastPreloadedRowSeen(List<Operation> history) {
    return history.stream()
        .flatMap(operation -> cellsSeen(operation).stream())
        .filter(cell -> cell.value().equals(PreloadedRows.VALUE))
        .mapToInt(cell -> PreloadedRows.rowNumber(cell.key()))
        .filter(row -> row <= TableSettings.MAX_CELLS)
        .max()
        .orElse(0);
  }

  private static List<CellValue> cellsSeen(Operation operation) {
    return switch (operation.outcome()) {
      case Outcome.Ok<?>(Cells complete) -> complete.cells();
      case Outcome.Ok<?>(Partial partial) -> partial.cells();
      case Outcome.Ok<?>(Found found) when operation.operation() instanceof Get get ->
          found.value().map(value -> new CellValue(get.key(), get.column(), value)).stream()
              .toList();
      case Outcome.Ok<?>(Swapped swapped)
          when swapped.matched() && operation.operation() instanceof CompareAndSet cas ->
          List.of(new CellValue(cas.key(), cas.column(), cas.expected()));
      default -> List.of();
    };
  }

  MultiPartOperationService.Parts parts() {
    List<Operation> parts = new ArrayList<>();
    for (Operation operation : history) {
      if (operation.operation() instanceof Point) {
        parts.add(operation);
      } else if (operation.outcome() instanceof Outcome.Ok) {
        addReads(operation, parts);
      }
    }
    return new MultiPartOperationService.Parts(new CellModel(preloadedRows), parts);
  }

  private void addReads(Operation query, List<Operation> parts) {
    List<CellValue> returned = cellsSeen(query);
    Set<Get> omitted =
        new LinkedHashSet<>(cellsCovered((TableOperation) query.operation(), returned).toList());
    for (CellValue cell : returned) {
      Get get = new Get(cell.key(), cell.column());
      // The remark makes it a value that nobody wrote, which every model forbids.
      String remark = omitted.remove(get) ? "" : " (repeated, or outside the query)";
      parts.add(read(query, get, Optional.of(cell.value() + remark)));
    }
    List<Missing> missing =
        query.outcome() instanceof Outcome.Ok<?>(Partial partial) ? partial.missing() : List.of();
    for (Get get : omitted) {
      if (missing.stream().noneMatch(part -> part.covers(get.key(), get.column()))) {
        parts.add(read(query, get, Optional.empty()));
      }
    }
  }

  private Stream<Get> cellsCovered(TableOperation query, List<CellValue> returned) {
    return switch (query) {
      case Point point -> Stream.of(new Get(point.key(), point.column()));
      case MultiGet many -> many.keys().stream().map(key -> new Get(key, many.column()));
      case GetRow row ->
          Stream.concat(columns.stream(), returned.stream().map(CellValue::column))
              .map(column -> new Get(row.key(), column));
      case Scan scan ->
          Stream.concat(
                  keys.subSet(scan.from(), scan.to()).stream(),
                  returned.stream().map(CellValue::key).filter(scan::covers))
              .map(key -> new Get(key, scan.column()));
    };
  }

  /** The reads of a query have no order among themselves, so each gets a process of its own. */
  private Operation read(Operation query, Get get, Optional<String> value) {
    return new Operation(
        query.id(),
        query.client(),
        ++lastProcess,
        get,
        new Outcome.Ok<>(new Found(value)),
        query.intended(),
        query.invoked(),
        query.completed());
  }
}
