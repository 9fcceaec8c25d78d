package dev.faultline.simulation;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.TreeMap;

/** The names by which a scenario counts and targets the tiers of a protocol. */
public final class TierNames {
  private TierNames() {}

  /**
   * Returns the tiers by their own names, by their aliases, and the main one as {@code servers}.
   */
  public static SequencedMap<String, Tier> of(Protocol<?> protocol) {
    SequencedMap<String, Tier> names = new LinkedHashMap<>();
    protocol.tiers().forEach(tier -> names.put(tier.name(), tier));
    new TreeMap<>(protocol.tierAliases()).forEach(names::putIfAbsent);
    names.putIfAbsent(Tier.SERVERS.name(), protocol.tiers().getFirst());
    return names;
  }
}
