package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.trace.StructuralHash;
import dev.faultline.values.Hash;
import java.util.List;

/**
 * A snapshot that replaces a log prefix (paper, section 7; dissertation, chapter 5).
 *
 * @param lastIndex the index of the last entry that it covers; 0 for none
 * @param lastTerm the term of that entry; 0 for none
 * @param configuration the newest configuration up to that entry
 * @param configurationIndex the log index of that configuration
 * @param items the contents of the state machine after that entry
 */
public record Snapshot(
    long lastIndex,
    long lastTerm,
    Configuration configuration,
    long configurationIndex,
    List<Item> items) {
  static final Snapshot NONE = new Snapshot(0, 0, Configuration.NONE, 0, List.of());

  public Snapshot {
    items = List.copyOf(items);
  }

  /** Returns a copy with the state machine contents of another snapshot. */
  public Snapshot withItemsOf(Snapshot other) {
    return new Snapshot(lastIndex, lastTerm, configuration, configurationIndex, other.items);
  }

  /**
   * Returns a hash of the state and membership, equal for all snapshots of the same entries. The
   * initial configuration is omitted, because members that join later do not know it.
   */
  long digest() {
    Configuration fromLog = configurationIndex == 0 ? Configuration.NONE : configuration;
    long digest = Hash.combine(configurationIndex, StructuralHash.of(fromLog));
    for (Item item : items) {
      digest = Hash.combine(digest, StructuralHash.of(item));
    }
    return digest;
  }
}
