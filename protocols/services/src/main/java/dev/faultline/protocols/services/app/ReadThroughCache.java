package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.client.SingleFlight;
import dev.faultline.protocols.services.config.CacheSpec;
import dev.faultline.random.Distribution;
import dev.faultline.values.Hash;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The entries of one process of a read-through cache. It has no size limit. */
final class ReadThroughCache {

  private final Context<?> context;
  private final CacheSpec spec;
  private final boolean isWarm;
  private final long startNanos;
  private final long ttlNanos;

  /** When each entry expires, counted from the start of the process; never iterated. */
  private final Map<Long, Long> expiries = new HashMap<>();

  private final SingleFlight<Long, Answer> fills = new SingleFlight<>();

  enum Lookup {
    HIT,
    /** The request has to load the value, and then call {@link #filled}. */
    MISS,
    /** Another request is loading the value. */
    COALESCED,
    /** The request cannot be cached. */
    BYPASS
  }

  /** Creates a cache; a warm one has every key, with expiry times spread evenly over the TTL. */
  ReadThroughCache(Context<?> context, CacheSpec spec, boolean isWarm) {
    this.context = context;
    this.spec = spec;
    this.isWarm = isWarm;
    this.startNanos = context.nanoTime();
    this.ttlNanos = spec.ttl().map(Duration::toNanos).orElse(Distribution.MAX_NANOS);
  }

  /** Looks a key up; a coalesced request gets the result of the fill through {@code waiter}. */
  Lookup lookUp(long key, Consumer<Answer> waiter) {
    if (context.random().nextDouble() >= spec.hitRate().value()) {
      return Lookup.BYPASS;
    }
    if (age() < expiries.getOrDefault(key, initialExpiry(key))) {
      return Lookup.HIT;
    }
    if (fills.join(key, waiter)) {
      return Lookup.COALESCED;
    }
    if (spec.coalescing()) {
      fills.begin(key);
    }
    return Lookup.MISS;
  }

  private long initialExpiry(long key) {
    if (!isWarm) {
      return 0;
    }
    return spec.ttl().isEmpty()
        ? ttlNanos
        : Math.floorMod(Hash.combine(key, context.self().key()), ttlNanos);
  }

  void filled(long key, boolean succeeded) {
    if (succeeded) {
      expiries.put(key, age() + ttlNanos);
    }
    fills.complete(key, succeeded ? Answer.SERVED : Answer.ERROR);
  }

  private long age() {
    return context.nanoTime() - startNanos;
  }
}
