package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.Configurations.Governing;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.trace.StructuralHash;
import dev.faultline.values.Hash;
import java.util.List;

/**
 * A snapshot that replaces the log up to and including a slot (Paxos Made Live, section 5.5).
 *
 * @param slot the last slot that it covers; 0 for none
 * @param governing the configurations that were chosen up to {@code slot} and apply to later slots
 * @param items the contents of the state machine after {@code slot}
 */
public record Snapshot(long slot, List<Governing> governing, List<Item> items) {
  static final Snapshot NONE = new Snapshot(0, List.of(), List.of());

  public Snapshot {
    governing = List.copyOf(governing);
    items = List.copyOf(items);
  }

  /** Returns a hash of the contents, which is equal for all snapshots of the same slot. */
  long digest() {
    long digest = items.size();
    for (Item item : items) {
      digest = Hash.combine(digest, StructuralHash.of(item));
    }
    for (Governing each : governing) {
      digest = Hash.combine(digest, StructuralHash.of(each));
    }
    return digest;
  }
}
