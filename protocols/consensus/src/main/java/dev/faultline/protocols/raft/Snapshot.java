package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.trace.StructuralHash;
import dev.faultline.values.Hash;
import java.util.List;

/**
 * What a log prefix came to, in its place: section 7 of the paper, chapter 5 of the dissertation.
 *
 * @param lastIndex of the last entry that it stands for; 0 for none
 * @param lastTerm the term of that entry; 0 for none
 * @param configuration the newest one up to that entry
 * @param configurationIndex where in the log that stood
 * @param items the state of the machine after that entry
 */
public record Snapshot(
    long lastIndex,
    long lastTerm,
    Configuration configuration,
    long configurationIndex,
    List<Item> items) {
  /** Stands for no entry. */
  static final Snapshot NONE = new Snapshot(0, 0, Configuration.NONE, 0, List.of());

  public Snapshot {
    items = List.copyOf(items);
  }

  /** The same index with the state of another. */
  public Snapshot withItemsOf(Snapshot other) {
    return new Snapshot(lastIndex, lastTerm, configuration, configurationIndex, other.items);
  }

  /**
   * A hash of the state and the members: snapshots of the same entries have the same. The members
   * that a system starts with stand in no entry, and servers that join later do not know them.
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
