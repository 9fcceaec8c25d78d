package dev.faultline.protocols.counter;

import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A counter that only grows, and whose copies can be merged in any order, any number of times. */
public final class GCounter {
  private final Map<NodeId, Long> slots = new LinkedHashMap<>();
  private long value;

  /** What one server has counted. */
  public record Slot(NodeId server, long count) {}

  /** Counts in a server's slot. */
  void add(NodeId server, long count) {
    slots.merge(server, count, Long::sum);
    value += count;
  }

  /** Takes the greater of each slot; says whether anything was new. */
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
