package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.CacheFact.EntryEvicted;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.EntryServed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CacheFact.MissCause;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A node serves exactly the entries that it stored and that have not expired or been removed. */
final class CacheExpiryInvariant extends NamedInvariant {
  private final CacheConfig config;

  /** Where each entry was stored, by node; the least recently used is first. */
  private final Map<NodeId, SequencedMap<String, Sighting>> nodes = new HashMap<>();

  CacheExpiryInvariant(CacheConfig config) {
    super(
        CacheInvariants.GROUP,
        "live-entries",
        "Only expiry and invalidation limit staleness, and entries that vanish early add load to the database.",
        List.of(
            EntryStored.class,
            EntryServed.class,
            EntryMissed.class,
            EntryInvalidated.class,
            EntryEvicted.class,
            Crashed.class));
    this.config = config;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    SequencedMap<String, Sighting> entries =
        nodes.computeIfAbsent(node, any -> new LinkedHashMap<>());
    switch (fact) {
      case EntryStored stored -> {
        entries.putLast(stored.key(), verdicts.sighting());
        if (entries.size() > config.capacity().most()) {
          verdicts.violated(
              evidence(null, verdicts), "%s holds more entries than its capacity", node);
        }
      }
      case EntryEvicted(String key) -> {
        if (entries.size() < config.capacity().most()
            || !entries.firstEntry().getKey().equals(key)) {
          verdicts.violated(
              evidence(entries.get(key), verdicts),
              "%s evicted %s, although it had room or a less recently used entry",
              node,
              key);
        }
        entries.remove(key);
      }
      case EntryServed hit -> checkHit(hit, node, entries, verdicts);
      case EntryMissed miss -> checkMiss(miss, node, entries.get(miss.key()), verdicts);
      case EntryInvalidated invalidated -> entries.remove(invalidated.key());
      default -> entries.clear();
    }
  }

  private void checkHit(
      EntryServed hit, NodeId node, SequencedMap<String, Sighting> entries, Verdicts verdicts) {
    Sighting entry = entries.get(hit.key());
    if (entry == null
        || !(entry.fact() instanceof EntryStored stored)
        || !stored.value().equals(hit.value())) {
      verdicts.violated(
          evidence(entry, verdicts),
          "%s served a value of %s that was removed or replaced",
          node,
          hit.key());
    } else if (hit.uptime() - stored.uptime() >= config.ttl().toNanos()) {
      verdicts.violated(
          evidence(entry, verdicts), "%s served %s after it expired", node, hit.key());
    } else {
      entries.putLast(hit.key(), entry);
    }
  }

  private void checkMiss(
      EntryMissed miss, NodeId node, @Nullable Sighting entry, Verdicts verdicts) {
    long shortestTtl = (long) (config.ttl().toNanos() * (1 - config.ttlJitter().value()));
    if (miss.cause() != MissCause.EARLY
        && entry != null
        && entry.fact() instanceof EntryStored stored
        && stored.value().source().isPresent()
        && miss.uptime() - stored.uptime() < shortestTtl) {
      verdicts.violated(
          evidence(entry, verdicts),
          ViolationMessage.of(
              "%s had a cache miss for %s before that entry expired", node, miss.key()));
    }
  }
}
