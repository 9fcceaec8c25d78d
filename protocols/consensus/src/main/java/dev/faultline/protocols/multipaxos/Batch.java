package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Command;
import java.util.List;

/**
 * Values for slots one after the other.
 *
 * @param firstSlot that the first value is for
 */
record Batch(long firstSlot, List<Command> values) {
  Batch {
    values = List.copyOf(values);
  }

  int size() {
    return values.size();
  }

  /** The values for the slots from one, up to but without another. */
  Batch between(long from, long until) {
    int start = (int) Math.clamp(from - firstSlot, 0L, values.size());
    int end = (int) Math.clamp(until - firstSlot, (long) start, values.size());
    return new Batch(firstSlot + start, values.subList(start, end));
  }
}
