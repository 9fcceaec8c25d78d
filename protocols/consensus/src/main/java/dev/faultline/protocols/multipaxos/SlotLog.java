package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.replicated.Command;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a server holds in each slot, in memory. The first slot is 1. There may be holes. */
final class SlotLog {
  private final ArrayList<@Nullable Acceptance> slots = new ArrayList<>();
  private long first = 1;
  private long chosen;

  /** The first slot that is kept; the ones before it are in a snapshot. */
  long first() {
    return first;
  }

  /** The last slot that holds something; when none does, the one before the first. */
  long last() {
    return first + slots.size() - 1;
  }

  /** Up to this slot the server knows what was chosen, and holds it. */
  long chosen() {
    return chosen;
  }

  /** What a slot holds; null when it holds nothing or is in a snapshot. */
  @Nullable Acceptance at(long slot) {
    return slot < first || slot > last() ? null : slots.get((int) (slot - first));
  }

  /** The value of a slot up to {@link #chosen}, and not before {@link #first}. */
  Command chosenAt(long slot) {
    Acceptance held = at(slot);
    if (held == null) {
      throw new IllegalStateException("slot " + slot + " is chosen and not held");
    }
    return held.value();
  }

  /** The values chosen from a slot on, at most so many; none when they are not kept. */
  List<Command> chosenFrom(long slot, int limit) {
    List<Command> values = new ArrayList<>();
    if (slot >= first) {
      for (long each = slot; each <= chosen && values.size() < limit; each++) {
        values.add(chosenAt(each));
      }
    }
    return values;
  }

  /** Puts something into a slot; what a snapshot covers stays there. */
  void put(long slot, Acceptance acceptance) {
    if (slot < first) {
      return;
    }
    while (last() < slot) {
      slots.add(null);
    }
    slots.set((int) (slot - first), acceptance);
  }

  /** What is held from a slot on. */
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

  /** Gives up the slots up to one, which is chosen as they are. */
  void startAfter(long slot) {
    slots.subList(0, (int) Math.min(slots.size(), Math.max(0, slot + 1 - first))).clear();
    first = Math.max(first, slot + 1);
    chosenTo(slot);
  }

  void chosenTo(long slot) {
    chosen = Math.max(chosen, slot);
  }
}
