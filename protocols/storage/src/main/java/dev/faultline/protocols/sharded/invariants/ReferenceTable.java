package dev.faultline.protocols.sharded.invariants;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.PreloadedRows;
import dev.faultline.protocols.sharded.table.TableOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An unpartitioned table with every version of every cell. Its time counts the writes. */
final class ReferenceTable {
  private final ShardedClusterSetup cluster;
  private final Map<String, NavigableMap<Position, List<Version>>> columns = new HashMap<>();

  /** Writes are indexed only when the table is read, which most runs never do. */
  private final List<WriteApplied> unindexed = new ArrayList<>();

  private int time;

  record Address(String key, String column) {}

  record Version(int time, RequestId id, Address address, Optional<String> value) {}

  ReferenceTable(ShardedClusterSetup cluster) {
    this.cluster = cluster;
  }

  int time() {
    return time + unindexed.size();
  }

  void apply(WriteApplied write) {
    unindexed.add(write);
  }

  private void index(RequestId id, TableOperation.Write write) {
    Position row = cluster.partitioner().position(write.key());
    List<Version> versions = column(write.column()).computeIfAbsent(row, any -> new ArrayList<>(1));
    Optional<String> value =
        switch (write) {
          case TableOperation.Put put -> Optional.of(put.value());
          case TableOperation.Delete delete -> Optional.empty();
          case TableOperation.CompareAndSet swap ->
              (versions.isEmpty() ? preloaded(row) : versions.getLast().value())
                  .map(old -> old.equals(swap.expected()) ? swap.value() : old);
        };
    versions.add(new Version(++time, id, new Address(write.key(), write.column()), value));
  }

  /** Returns the writes to a shard's keys up to a time, those of each cell in order. */
  Stream<Version> writes(Shard shard, int until) {
    unindexed.forEach(write -> index(write.id(), write.write()));
    unindexed.clear();
    return cluster.columns(shard).stream()
        .flatMap(name ->
            column(name).subMap(shard.interval().from(), shard.interval().to()).values().stream())
        .flatMap(List::stream)
        .filter(version -> version.time() <= until);
  }

  /** Returns the values of a shard's keys at a time. */
  Map<Address, String> values(Shard shard, int at) {
    Map<Address, String> values = new LinkedHashMap<>();
    for (Position row : cluster.preloadedRows(shard.interval())) {
      cluster
          .columns(shard)
          .forEach(name -> values.put(new Address(row.key(), name), PreloadedRows.VALUE));
    }
    writes(shard, at)
        .forEach(write ->
            write
                .value()
                .ifPresentOrElse(
                    value -> values.put(write.address(), value),
                    () -> values.remove(write.address())));
    return values;
  }

  private Optional<String> preloaded(Position row) {
    return Collections.binarySearch(cluster.preloadedRows(Interval.ALL), row) >= 0
        ? Optional.of(PreloadedRows.VALUE)
        : Optional.empty();
  }

  private NavigableMap<Position, List<Version>> column(String name) {
    return columns.computeIfAbsent(name, any -> new TreeMap<>());
  }
}
