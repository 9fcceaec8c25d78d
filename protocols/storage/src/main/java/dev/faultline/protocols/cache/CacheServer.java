package dev.faultline.protocols.cache;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.cache.CacheFact.EntryEvicted;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CacheFact.MissCause;
import dev.faultline.protocols.cache.CacheFact.RefillAbandoned;
import dev.faultline.protocols.cache.CacheFact.RefillRejected;
import dev.faultline.protocols.cache.CacheMessage.CacheGet;
import dev.faultline.protocols.cache.CacheMessage.CacheHit;
import dev.faultline.protocols.cache.CacheMessage.CacheInvalidate;
import dev.faultline.protocols.cache.CacheMessage.CacheInvalidated;
import dev.faultline.protocols.cache.CacheMessage.CacheMiss;
import dev.faultline.protocols.cache.CacheMessage.CacheRelease;
import dev.faultline.protocols.cache.CacheMessage.CacheSet;
import dev.faultline.protocols.cache.CacheMessage.CacheWait;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** A cache node: entries in memory, with expiry, LRU eviction and leases. */
public final class CacheServer implements Node<CacheMessage> {
  private final Context<CacheMessage> context;
  private final CacheSetup setup;
  private final CacheConfig config;
  private final PrewarmedKeys warmKeys;
  private final long startNanos;

  /** The least recently used entry is first. An expired one stays until it is replaced. */
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();

  /** The outstanding lease of each key; never iterated. */
  private final Map<String, Lease> leases = new HashMap<>();

  private record Entry(CachedValue value, long expiry) {}

  private record Lease(long token, long exclusiveUntil) {}

  public CacheServer(Context<CacheMessage> context, CacheSetup setup, boolean isRestart) {
    this.context = context;
    this.setup = setup;
    this.config = setup.config();
    this.warmKeys = new PrewarmedKeys(setup, context.self(), isRestart ? 0 : config.warmKeys());
    this.startNanos = context.nanoTime();
  }

  /** Loads the warm keys that fit. A workload's most popular key, k1, is the last to be evicted. */
  @Override
  public void start() {
    warmKeys.atStart().reversed().forEach(this::warm);
  }

  /** Stores the initial value of a key as of the node's start. */
  private void warm(String key) {
    Object result = setup.store().initialResult(key);
    CachedValue value = setup.value(result, Optional.empty(), setup.drawRecomputeNanos(context));
    store(key, value, false, Share.ALL, 0);
  }

  private void warmIfDeferred(String key) {
    if (warmKeys.isFirstUseOfDeferred(key)) {
      warm(key);
    }
  }

  @Override
  public void receive(NodeId from, CacheMessage message) {
    switch (message) {
      case CacheGet get -> context.send(from, lookUp(get));
      case CacheSet set -> refill(set);
      case CacheRelease release -> release(release);
      case CacheInvalidate invalidation -> context.send(from, invalidate(invalidation));
      case CacheHit reply -> {}
      case CacheMiss reply -> {}
      case CacheWait reply -> {}
      case CacheInvalidated reply -> {}
    }
  }

  private CacheMessage lookUp(CacheGet get) {
    String key = get.key();
    warmIfDeferred(key);
    Entry entry = entries.get(key);
    if (entry == null || entry.expiry() <= uptime()) {
      MissCause cause = entry == null ? MissCause.ABSENT : MissCause.EXPIRED;
      return isLeased(key) ? new CacheWait(get.call()) : miss(get, cause);
    }
    if (expiresEarly(entry) && !isLeased(key)) {
      return miss(get, MissCause.EARLY);
    }
    entries.putLast(key, entry);
    context.report(new EntryServed(get.read(), key, entry.value(), uptime()));
    return new CacheHit(get.call(), entry.value());
  }

  /** XFetch. The node draws in place of the client, so that the refill can have a lease. */
  private boolean expiresEarly(Entry entry) {
    if (config.earlyRecomputation().isEmpty()) {
      return false;
    }
    double mean = config.earlyRecomputation().get().beta() * entry.value().computeNanos();
    return -mean * StrictMath.log(1 - context.random().nextDouble()) >= entry.expiry() - uptime();
  }

  private CacheMiss miss(CacheGet get, MissCause cause) {
    context.report(new EntryMissed(get.read(), get.key(), cause, uptime()));
    return new CacheMiss(
        get.call(), config.leases().map(settings -> grantLease(get.key(), settings.interval())));
  }

  private boolean isLeased(String key) {
    Lease lease = leases.get(key);
    return lease != null && uptime() < lease.exclusiveUntil();
  }

  /** Tokens are random, because a counter would repeat them after a restart. */
  private long grantLease(String key, Duration interval) {
    long token = context.random().nextLong();
    leases.put(key, new Lease(token, uptime() + interval.toNanos()));
    return token;
  }

  /** Ends the key's lease if it has this token, and returns whether it had. */
  private boolean redeem(String key, long token) {
    Lease lease = leases.get(key);
    return lease != null && lease.token() == token && leases.remove(key, lease);
  }

  private void refill(CacheSet set) {
    if (set.lease().isEmpty() || redeem(set.key(), set.lease().get())) {
      store(set.key(), set.value(), true, config.ttlJitter(), uptime());
    } else {
      context.report(new RefillRejected(set.key()));
    }
  }

  private void release(CacheRelease release) {
    if (redeem(release.key(), release.lease())) {
      context.report(new RefillAbandoned(release.key()));
    }
  }

  private CacheInvalidated invalidate(CacheInvalidate invalidation) {
    String key = invalidation.key();
    warmIfDeferred(key);
    context.report(new EntryInvalidated(invalidation.write(), key));
    if (setup.rules().voidsLease(entries.remove(key) != null)) {
      leases.remove(key);
    }
    invalidation
        .replacement()
        .ifPresent(value -> store(key, value, false, config.ttlJitter(), uptime()));
    return new CacheInvalidated(invalidation.call());
  }

  private void store(String key, CachedValue value, boolean isRefill, Share jitter, long uptime) {
    long ttl = config.ttl().toNanos();
    long lifetime = ttl - (long) (ttl * jitter.value() * context.random().nextDouble());
    entries.putLast(key, new Entry(value, uptime + lifetime));
    if (entries.size() > config.capacity().most()) {
      context.report(new EntryEvicted(entries.pollFirstEntry().getKey()));
    }
    context.report(new EntryStored(key, value, isRefill, uptime));
  }

  private long uptime() {
    return context.nanoTime() - startNanos;
  }

  private record View(int entries, int leases) {}

  @Override
  public Record view() {
    return new View(entries.size(), leases.size());
  }
}
