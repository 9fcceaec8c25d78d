package dev.faultline.protocols.sharded.directory;

import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.ShardMessage.SizeReport;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.DataSize;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Splits large shards, and merges small neighbours after moving them to the same replica set. */
final class ShardSplitMergePlanner {
  private final ShardRoutingCatalog catalog;
  private final long mergeBytes;
  private final Map<Shard, SizeReport> sizes = new LinkedHashMap<>();

  /** The small shards whose neighbours have not been examined. */
  private final Deque<Shard> mergeCandidates;

  private final List<Colocation> colocations;

  /** A move whose shard will merge with its neighbour, unless that changes meanwhile. */
  record Colocation(long move, Shard neighbour) {}

  record State(List<SizeReport> sizes, List<Shard> mergeCandidates, List<Colocation> colocations) {
    static final State INITIAL = new State(List.of(), List.of(), List.of());
  }

  ShardSplitMergePlanner(State state, ShardRoutingCatalog catalog, ShardedConfig config) {
    this.catalog = catalog;
    mergeBytes = config.mergeSize().map(DataSize::bytes).orElse(0L);
    state.sizes().forEach(report -> sizes.put(report.shard(), report));
    mergeCandidates = new ArrayDeque<>(state.mergeCandidates());
    colocations = new ArrayList<>(state.colocations());
  }

  State state() {
    return new State(
        List.copyOf(sizes.values()), List.copyOf(mergeCandidates), List.copyOf(colocations));
  }

  /** Returns false if the shard is changing, so that its owner has to report again. */
  boolean record(SizeReport report) {
    Shard shard = report.shard();
    if (!catalog.mayChange(shard)) {
      return false;
    }
    SizeReport last = sizes.get(shard);
    if (last == null || last.stamp() < report.stamp()) {
      sizes.put(shard, report);
      report
          .splitAt()
          .ifPresentOrElse(at -> catalog.split(shard, at), () -> mergeCandidates.add(shard));
    }
    return true;
  }

  /** Begins merges for as long as there is room for a move. */
  void beginMerges(BooleanSupplier mayMove, Roster roster) {
    while (!mergeCandidates.isEmpty() && mayMove.getAsBoolean()) {
      Shard shard = mergeCandidates.remove();
      Stream.of(
              catalog.routes().preceding(shard),
              catalog.routes().find(shard.group(), shard.interval().to()))
          .flatMap(Optional::stream)
          .filter(other ->
              isFree(shard, roster)
                  && isFree(other, roster)
                  && bytes(shard) + bytes(other) < mergeBytes)
          .findFirst()
          .ifPresent(other -> colocateOrMerge(shard, other));
    }
  }

  boolean isColocating() {
    return !colocations.isEmpty();
  }

  void succeeded(Change change) {
    change.before().forEach(sizes::remove);
    endColocation(change)
        .filter(catalog::mayChange)
        .ifPresent(neighbour -> merge(change.destination(), neighbour));
  }

  void aborted(Change move) {
    mergeCandidates.add(move.source());
    endColocation(move).ifPresent(mergeCandidates::add);
  }

  private Optional<Shard> endColocation(Change move) {
    Optional<Colocation> found =
        colocations.stream().filter(each -> each.move() == move.number()).findFirst();
    found.ifPresent(colocations::remove);
    return found.map(Colocation::neighbour);
  }

  private boolean isFree(Shard shard, Roster roster) {
    return catalog.mayChange(shard)
        && !roster.hasRemovedAny(shard.replicas())
        && colocations.stream().noneMatch(each -> each.neighbour().equals(shard));
  }

  /** A shard without a report is too large to merge. */
  private long bytes(Shard shard) {
    SizeReport report = sizes.get(shard);
    return report == null ? mergeBytes : report.bytes();
  }

  private void colocateOrMerge(Shard one, Shard other) {
    if (one.replicas().equals(other.replicas())) {
      merge(one, other);
    } else if (bytes(one) > bytes(other)) {
      colocateOrMerge(other, one);
    } else {
      colocations.add(new Colocation(catalog.move(one, other.replicas()), other));
    }
  }

  private void merge(Shard one, Shard other) {
    if (one.interval().from().isBefore(other.interval().from())) {
      catalog.merge(one, other);
    } else {
      catalog.merge(other, one);
    }
  }
}
