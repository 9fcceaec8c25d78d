package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Placement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiFunction;

/**
 * An LRU cache of placements (key-to-host tables) that all nodes of a deployment share, so that a
 * thousand clients build one table. A table depends only on its cache key, so no information leaks
 * between nodes. It is not thread-safe: concurrent runs each have their own deployment.
 */
final class KeyPlacementCache {
  private static final long MAX_BYTES = 64 << 20;
  private static final long BYTES_PER_MEMBER = 32;

  private final SequencedMap<CacheKey, Placement> byLastUse = new LinkedHashMap<>();
  private long bytes;

  private record CacheKey(List<Member> members, int size) {}

  /** Returns a map from host lists to placements for one policy instance, backed by this cache. */
  PerList<Placement> of(BiFunction<List<Member>, Integer, Placement> build, int size) {
    return new PerList<>(hosts -> {
      List<Member> members =
          hosts.stream().map(host -> new Member(host.id(), host.weight())).toList();
      return shared(new CacheKey(members, size), build);
    });
  }

  private Placement shared(CacheKey key, BiFunction<List<Member>, Integer, Placement> build) {
    Placement placement = byLastUse.remove(key);
    if (placement == null) {
      placement = build.apply(key.members(), key.size());
      bytes += bytes(key, placement);
    }
    byLastUse.put(key, placement);
    while (bytes > MAX_BYTES) {
      var oldest = byLastUse.pollFirstEntry();
      bytes -= bytes(oldest.getKey(), oldest.getValue());
    }
    return placement;
  }

  private static long bytes(CacheKey key, Placement placement) {
    return BYTES_PER_MEMBER * key.members().size() + placement.tableBytes();
  }
}
