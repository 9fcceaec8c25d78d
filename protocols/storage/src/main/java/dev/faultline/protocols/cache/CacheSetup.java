package dev.faultline.protocols.cache;

import dev.faultline.node.Context;
import dev.faultline.protocols.hashing.Member;
import dev.faultline.protocols.hashing.Ring;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the nodes and clients of a cache have in common. It is immutable. */
public record CacheSetup(
    CacheConfig config,
    CacheSafetyRules rules,
    BackingStoreAdapter store,
    List<NodeId> nodes,
    Ring ring) {
  public CacheSetup(
      CacheConfig config, CacheSafetyRules rules, BackingStoreAdapter store, List<NodeId> nodes) {
    this(
        config,
        rules,
        store,
        nodes,
        new Ring(nodes.stream().map(node -> new Member(node, 1)).toList(), Ring.KETAMA_POINTS));
  }

  /** Returns the first eligible node after a key on the ring, or the very first if none is. */
  public NodeId nodeOf(String key, Predicate<NodeId> isEligible) {
    long hash = Hash.mix(Hash.of(key));
    int index = ring.first(hash, member -> isEligible.test(nodes.get(member)));
    return nodes.get(index == Ring.NONE ? ring.owner(hash) : index);
  }

  public CachedValue value(Object result, Optional<RequestId> source, long computeNanos) {
    return new CachedValue(result, source, computeNanos, store.bytes(result));
  }

  public long drawRecomputeNanos(Context<?> context) {
    return config.recomputeTime().sample(context.random().nextLong());
  }
}
