package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.Configurations.Governing;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.trace.StructuralHash;
import dev.faultline.values.Hash;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What the slots up to one came to, in their place (Live, section 5.5).
 *
 * @param slot the last that it stands for; 0 for none
 * @param governing who decides on the slots after it, as far as those up to it say
 * @param items the state of the machine after it
 */
@API(status = API.Status.STABLE)
public record Snapshot(long slot, List<Governing> governing, List<Item> items) {
  /** Stands for no slot. */
  static final Snapshot NONE = new Snapshot(0, List.of(), List.of());

  public Snapshot {
    governing = List.copyOf(governing);
    items = List.copyOf(items);
  }

  /** A hash of all: snapshots of the same slots have the same. */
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
