package dev.faultline.protocols.sharded.server;

import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.table.PreloadedRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cells of one replica of a shard. Preloaded cells take no memory until they are written. */
final class CellStore {
  private static final Optional<String> PRELOADED = Optional.of(PreloadedRows.VALUE);

  private final List<String> columns;
  private final List<Position> preloaded;
  private final int tableRows;
  private final Position firstPreloaded;
  private final Position lastPreloaded;
  private final Map<String, @Nullable StoredCell[]> written = new HashMap<>();
  private final SortedSet<Position> addedRows = new TreeSet<>();
  private long values;

  CellStore(List<String> columns, List<Position> preloaded, int tableRows) {
    this.columns = columns;
    this.preloaded = preloaded;
    this.tableRows = tableRows;
    this.firstPreloaded = preloaded.isEmpty() ? Position.MAX : preloaded.getFirst();
    this.lastPreloaded = preloaded.isEmpty() ? Position.MIN : preloaded.getLast();
    this.values = (long) columns.size() * preloaded.size();
  }

  /** Returns the number of cells that are not tombstones. */
  long values() {
    return values;
  }

  Optional<StoredCell> get(Position row, String column) {
    @Nullable StoredCell[] cells = written.get(row.key());
    StoredCell cell = cells == null ? null : cells[columns.indexOf(column)];
    if (cell == null && isPreloaded(row)) {
      cell = new StoredCell(row, column, PRELOADED, 0);
    }
    return Optional.ofNullable(cell);
  }

  /** The list has every preloaded row between its ends, so it need not be searched. */
  private boolean isPreloaded(Position row) {
    int number = PreloadedRows.rowNumber(row.key());
    return number > 0
        && number <= tableRows
        && !row.isBefore(firstPreloaded)
        && !lastPreloaded.isBefore(row);
  }

  /** Stores a cell unless a newer one is there, so chunks may be repeated and reordered. */
  void put(StoredCell cell) {
    Optional<StoredCell> old = get(cell.row(), cell.column());
    if (old.isEmpty() || old.get().stamp() < cell.stamp()) {
      values +=
          (cell.value().isPresent() ? 1 : 0) - (old.flatMap(StoredCell::value).isPresent() ? 1 : 0);
      if (old.isEmpty()) {
        addedRows.add(cell.row());
      }
      written
              .computeIfAbsent(cell.row().key(), row -> new @Nullable StoredCell[columns.size()])[
              columns.indexOf(cell.column())] =
          cell;
    }
  }

  /** Returns the rows in an interval, in order. */
  Stream<Position> rows(Interval interval) {
    return Stream.concat(
            interval.slice(preloaded).stream(),
            addedRows.subSet(interval.from(), interval.to()).stream())
        .sorted();
  }

  Stream<StoredCell> row(Position row) {
    return columns.stream().flatMap(column -> get(row, column).stream());
  }

  List<StoredCell> all() {
    return rows(Interval.ALL).flatMap(this::row).toList();
  }

  /** Returns the median row that has a value; empty if there are fewer than two. */
  Optional<Position> middle() {
    List<Position> rows =
        all().stream()
            .filter(cell -> cell.value().isPresent())
            .map(StoredCell::row)
            .distinct()
            .toList();
    return rows.size() < 2 ? Optional.empty() : Optional.of(rows.get(rows.size() / 2));
  }
}
