package dev.faultline.protocols.sharded.client;

import dev.faultline.protocols.sharded.placement.InitialRoutes;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** A client's view of the shards. Every position has a route, which may be stale. */
final class RouteCache {
  /** The part of a shard for which no later shard is known. */
  record Route(Shard shard, Interval interval) {}

  /** Shared by all clients and never changed, so that memory grows only with what each learns. */
  private final InitialRoutes initial;

  /**
   * For each column group, the shard that holds the positions up to the next entry; empty where the
   * initial shards do.
   */
  private final Map<Integer, NavigableMap<Position, Optional<Shard>>> learned = new HashMap<>();

  RouteCache(InitialRoutes initial) {
    this.initial = initial;
  }

  Route find(int group, Position position) {
    NavigableMap<Position, Optional<Shard>> starts = learned.get(group);
    if (starts == null) {
      Shard shard = initial.find(group, position);
      return new Route(shard, shard.interval());
    }
    Map.Entry<Position, Optional<Shard>> entry =
        Objects.requireNonNull(starts.floorEntry(position));
    Position end = Objects.requireNonNullElse(starts.higherKey(position), Position.MAX);
    Shard shard = entry.getValue().orElseGet(() -> initial.find(group, position));
    return new Route(shard, shard.interval().intersection(new Interval(entry.getKey(), end)));
  }

  /** Returns routes that cover exactly an interval, in order. */
  List<Route> covering(int group, Interval interval) {
    List<Route> routes = new ArrayList<>();
    Position next = interval.from();
    while (next.isBefore(interval.to())) {
      Route route = find(group, next);
      routes.add(new Route(route.shard(), route.interval().intersection(interval)));
      next = route.interval().to();
    }
    return routes;
  }

  /** Routes a shard's interval to it, unless a later shard is known there. */
  void learn(Shard shard) {
    Interval interval = shard.interval();
    if (covering(shard.group(), interval).stream()
        .anyMatch(known -> known.shard().version() > shard.version())) {
      return;
    }
    NavigableMap<Position, Optional<Shard>> starts =
        learned.computeIfAbsent(
            shard.group(), any -> new TreeMap<>(Map.of(Position.MIN, Optional.empty())));
    starts.put(interval.to(), Objects.requireNonNull(starts.floorEntry(interval.to())).getValue());
    starts.subMap(interval.from(), interval.to()).clear();
    starts.put(interval.from(), Optional.of(shard));
  }
}
