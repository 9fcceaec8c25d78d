package dev.faultline.protocols.counter;

import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A grow-only counter (a CRDT). Merging replicas is commutative and idempotent. */
public final class GCounter {
  private final Map<NodeId, Long> slots = new LinkedHashMap<>();
  private long value;

  /** The count of one server. */
  public record Slot(NodeId server, long count) {}

  void add(NodeId server, long count) {
    slots.merge(server, count, Long::sum);
    value += count;
  }

  /** Keeps the maximum of each slot, and returns whether anything changed. */
  boolean merge(List<Slot> others) {
    long before = value;
    for (Slot slot : others) {
      long more = slot.count() - slots.getOrDefault(slot.server(), 0L);
      if (more > 0) {
        add(slot.server(), more);
      }
    }
    return value > before;
  }

  long value() {
    return value;
  }

  List<Slot> slots() {
    return slots.entrySet().stream().map(slot -> new Slot(slot.getKey(), slot.getValue())).toList();
  }
}
