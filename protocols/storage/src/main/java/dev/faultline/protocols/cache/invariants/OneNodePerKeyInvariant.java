package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Unless clients eject nodes, all refills and invalidations of a key reach the same node. */
final class OneNodePerKeyInvariant extends NamedInvariant {
  private final Map<String, Sighting> first = new HashMap<>();

  OneNodePerKeyInvariant() {
    super(
        CacheInvariants.GROUP,
        "one-node-per-key",
        "An invalidation does not remove an entry on another node, which then stays stale.",
        List.of(EntryStored.class, EntryInvalidated.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    String key =
        fact instanceof EntryStored stored ? stored.key() : ((EntryInvalidated) fact).key();
    Sighting owner = first.computeIfAbsent(key, any -> verdicts.sighting());
    if (!owner.node().equals(node)) {
      verdicts.violated(
          evidence(owner, verdicts),
          ViolationMessage.of(
              "the key %s was routed to both %s and %s, but must belong to one cache node",
              key, owner.node(), node));
    }
  }
}
