package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.replicated.Command;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The in-memory log of acceptances, indexed by slot from 1. It may have gaps. */
final class SlotLog {
  private final ArrayList<@Nullable Acceptance> slots = new ArrayList<>();
  private long first = 1;
  private long chosen;
  private long version;

  /** Returns a number that changes whenever a slot is written or discarded. */
  long version() {
    return version;
  }

  /** Returns the first retained slot; earlier ones are compacted into a snapshot. */
  long first() {
    return first;
  }

  /** Returns the last occupied slot, or {@code first() - 1} if the log is empty. */
  long last() {
    return first + slots.size() - 1;
  }

  /** Returns the slot up to which all values are known to be chosen. */
  long chosen() {
    return chosen;
  }

  /** Returns the acceptance in a slot, or null if the slot is empty or compacted. */
  @Nullable Acceptance at(long slot) {
    return slot < first || slot > last() ? null : slots.get((int) (slot - first));
  }

  /** Returns the chosen value of a slot between {@link #first} and {@link #chosen}. */
  Command chosenAt(long slot) {
    Acceptance held = at(slot);
    if (held == null) {
      throw new IllegalStateException(
          "slot " + slot + " is chosen, but its value is not in the local log");
    }
    return held.value();
  }

  /** Returns up to {@code limit} chosen values from a slot on; none if the slot is compacted. */
  List<Command> chosenFrom(long slot, int limit) {
    List<Command> values = new ArrayList<>();
    if (slot >= first) {
      for (long each = slot; each <= chosen && values.size() < limit; each++) {
        values.add(chosenAt(each));
      }
    }
    return values;
  }

  /** Stores an acceptance, unless its slot is compacted. */
  void put(long slot, Acceptance acceptance) {
    if (slot < first) {
      return;
    }
    while (last() < slot) {
      slots.add(null);
    }
    version++;
    slots.set((int) (slot - first), acceptance);
  }

  /** Returns the acceptances from a slot on. */
  List<InSlot> heldFrom(long slot) {
    List<InSlot> held = new ArrayList<>();
    for (long each = Math.max(first, slot); each <= last(); each++) {
      Acceptance acceptance = at(each);
      if (acceptance != null) {
        held.add(new InSlot(each, acceptance));
      }
    }
    return held;
  }

  /** Discards all slots up to and including this one, and marks them as chosen. */
  void startAfter(long slot) {
    slots.subList(0, (int) Math.min(slots.size(), Math.max(0, slot + 1 - first))).clear();
    first = Math.max(first, slot + 1);
    version++;
    chosenTo(slot);
  }

  void chosenTo(long slot) {
    chosen = Math.max(chosen, slot);
  }
}
