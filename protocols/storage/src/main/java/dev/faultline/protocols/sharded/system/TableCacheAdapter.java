package dev.faultline.protocols.sharded.system;

import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.table.PreloadedRows;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Delete;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.protocols.sharded.table.TableResult.Found;
import java.util.List;
import java.util.Optional;

/** Caches single cells, under the key {@code row.column}. Queries bypass the cache. */
record TableCacheAdapter(TableSettings table) implements BackingStoreAdapter {
  /** Escapes the column's dots, so that no two cells share a key. */
  private static String cacheKey(String row, String column) {
    return row + "." + column.replace("%", "%25").replace(".", "%2E");
  }

  @Override
  public Optional<String> keyRead(Object operation) {
    return operation instanceof Get get
        ? Optional.of(cacheKey(get.key(), get.column()))
        : Optional.empty();
  }

  @Override
  public Optional<String> keyWritten(Object operation) {
    return operation instanceof Write write
        ? Optional.of(cacheKey(write.key(), write.column()))
        : Optional.empty();
  }

  @Override
  public List<String> keysOf(String row) {
    return table.columns().stream().map(column -> cacheKey(row, column)).toList();
  }

  @Override
  public Object initialResult(String key) {
    int row = PreloadedRows.rowNumber(key.substring(0, key.lastIndexOf('.')));
    return new Found(
        row > 0 && row <= table.rows() ? Optional.of(PreloadedRows.VALUE) : Optional.empty());
  }

  @Override
  public boolean tookEffect(Object result) {
    return !result.equals(new TableResult.Swapped(false));
  }

  @Override
  public Optional<Object> resultAfter(Object write) {
    Optional<String> value =
        switch ((Write) write) {
          case Put put -> Optional.of(put.value());
          case CompareAndSet cas -> Optional.of(cas.value());
          case Delete delete -> Optional.empty();
        };
    return Optional.of(new Found(value));
  }

  @Override
  public boolean reflects(Object result, Object write) {
    return resultAfter(write).equals(Optional.of(result));
  }

  @Override
  public long bytes(Object result) {
    return ((Found) result).value().isPresent() ? table.valueSize().bytes() : 0;
  }
}
