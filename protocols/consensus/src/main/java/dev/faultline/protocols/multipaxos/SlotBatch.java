package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Command;
import java.util.List;

/** The values of consecutive slots, starting at {@code firstSlot}. */
record SlotBatch(long firstSlot, List<Command> values) {
  SlotBatch {
    values = List.copyOf(values);
  }

  int size() {
    return values.size();
  }

  /** Returns the sub-batch from slot {@code from}, inclusive, to {@code until}, exclusive. */
  SlotBatch between(long from, long until) {
    int start = (int) Math.clamp(from - firstSlot, 0L, values.size());
    int end = (int) Math.clamp(until - firstSlot, (long) start, values.size());
    return new SlotBatch(firstSlot + start, values.subList(start, end));
  }
}
