package dev.faultline.protocols.cache.metrics;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CachedValue;
import dev.faultline.protocols.kit.RequestId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Tells from the clients' database operations which writes have overwritten a cached value. A write
 * has if it began after the value was known to be in the database, and has been acknowledged.
 */
final class OverwriteTracker {
  private static final long NEVER = Long.MAX_VALUE;
  private static final Version INITIAL = new Version(-1, -1, 0);

  private final BackingStoreAdapter store;
  private final Map<RequestId, Access> accesses = new HashMap<>();

  /** The writes of each key, in the order in which they began. */
  private final Map<String, List<Access>> begun = new HashMap<>();

  /** The writes of each key that took effect, in the order of their acknowledgements. */
  private final Map<String, List<Access>> acknowledged = new HashMap<>();

  /** The comparison for each key's latest hit, which further hits on that value continue. */
  private final Map<String, Comparison> latestHits = new HashMap<>();

  /** One operation on the database. */
  private static final class Access {
    final Object operation;
    final long start;

    /** For a write, how many writes of its key had been acknowledged when it began. */
    final int predecessors;

    long end = NEVER;

    /** When the operation returned to the application, after any wait for the cache. */
    long finished = NEVER;

    boolean hasInvalidated;
    Version version = INITIAL;

    Access(Object operation, long start, int predecessors) {
      this.operation = operation;
      this.start = start;
      this.predecessors = predecessors;
    }
  }

  /**
   * The place of a value among the writes of its key.
   *
   * @param requested when the operation that read or wrote it began
   * @param writtenBy a time by which it had been written
   * @param predecessors the number of acknowledged writes that are certainly older
   */
  private record Version(long requested, long writtenBy, int predecessors) {}

  /**
   * Whether a value is stale.
   *
   * @param since when the first write that overwrote it returned; empty if none is known
   * @param isUncertain whether a concurrent write may have overwritten it
   */
  record Staleness(OptionalLong since, boolean isUncertain) {}

  OverwriteTracker(BackingStoreAdapter store) {
    this.store = store;
  }

  void called(DatabaseCalled call, long time) {
    Optional<String> written = store.keyWritten(call.operation());
    Access access =
        new Access(
            call.operation(), time, written.map(key -> writes(acknowledged, key).size()).orElse(0));
    accesses.put(call.id(), access);
    written.ifPresent(key -> writes(begun, key).add(access));
  }

  void returned(DatabaseReturned call, long time) {
    Access access = Objects.requireNonNull(accesses.get(call.id()));
    Optional<String> written = store.keyWritten(access.operation);
    if (call.outcome() instanceof Outcome.Ok<Object>(Object result)) {
      access.end = time;
      store
          .keyRead(access.operation)
          .ifPresent(key -> access.version = versionRead(access, key, result));
      if (written.isPresent() && store.tookEffect(result)) {
        access.version = new Version(access.start, time, access.predecessors);
        writes(acknowledged, written.get()).add(access);
      }
    }
  }

  private Version versionRead(Access read, String key, Object result) {
    for (Access write : writes(begun, key).reversed()) {
      if (store.reflects(result, write.operation)) {
        return new Version(read.start, Math.min(write.end, read.end), write.predecessors);
      }
    }
    return INITIAL;
  }

  void invalidated(RequestId write) {
    Access access = accesses.get(write);
    if (access != null) {
      access.hasInvalidated = true;
    }
  }

  void finished(RequestId id, long time) {
    Access access = accesses.get(id);
    if (access != null) {
      access.finished = time;
    }
  }

  /** Compares a value with the writes that have returned to the application. */
  Staleness ofHit(EntryServed hit) {
    Comparison comparison = latestHits.get(hit.key());
    if (comparison == null || !comparison.value.equals(hit.value())) {
      comparison = new Comparison(hit.key(), hit.value(), write -> write.finished != NEVER);
      latestHits.put(hit.key(), comparison);
    }
    return comparison.staleness();
  }

  /** Compares a value with the writes whose invalidations have arrived, and so cannot remove it. */
  Staleness ofSet(EntryStored set) {
    return new Comparison(set.key(), set.value(), write -> write.hasInvalidated).staleness();
  }

  /** Compares one value with the acknowledged writes of its key, incrementally. */
  private final class Comparison {
    private final String key;
    private final CachedValue value;
    private final Predicate<Access> counts;
    private final Version version;

    /** The writes before this index all count, so {@link #ofPrefix} is final. */
    private int prefix;

    private Staleness ofPrefix = new Staleness(OptionalLong.empty(), false);

    Comparison(String key, CachedValue value, Predicate<Access> counts) {
      this.key = key;
      this.value = value;
      this.counts = counts;
      this.version =
          value.source().map(accesses::get).map(source -> source.version).orElse(INITIAL);
      this.prefix = version.predecessors();
    }

    Staleness staleness() {
      List<Access> writes = acknowledged.getOrDefault(key, List.of());
      while (prefix < writes.size() && counts.test(writes.get(prefix))) {
        ofPrefix = after(writes.get(prefix++), ofPrefix);
      }
      Staleness staleness = ofPrefix;
      for (int i = prefix; i < writes.size(); i++) {
        staleness = after(writes.get(i), staleness);
      }
      return staleness;
    }

    private Staleness after(Access write, Staleness before) {
      boolean isLater = write.start >= version.writtenBy();
      if (store.reflects(value.result(), write.operation)) {
        // A later write, such as a second delete, makes the value current again.
        return isLater ? new Staleness(OptionalLong.empty(), before.isUncertain()) : before;
      }
      if (!counts.test(write) || write.finished > before.since().orElse(NEVER)) {
        return before;
      }
      return isLater
          ? new Staleness(OptionalLong.of(write.finished), before.isUncertain())
          : new Staleness(before.since(), before.isUncertain() || write.end > version.requested());
    }
  }

  private static List<Access> writes(Map<String, List<Access>> byKey, String key) {
    return byKey.computeIfAbsent(key, any -> new ArrayList<>());
  }
}
