package dev.faultline.scenario.fault;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Value;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads lists of nodes, and rejects duplicates. */
final class NodeListReader {
  private NodeListReader() {}

  static List<NodeId> distinct(Value value, Codec<?> list, Codec<List<NodeId>> entry) {
    return distinct(value, list, entry, List.of());
  }

  /** Reads a non-empty list of distinct nodes, none of which may be in {@code others}. */
  static List<NodeId> distinct(
      Value value, Codec<?> list, Codec<List<NodeId>> entry, Collection<NodeId> others) {
    Set<NodeId> nodes = new LinkedHashSet<>();
    for (Value item : value.items(list)) {
      for (NodeId read : entry.read(item)) {
        if (!nodes.add(read) || others.contains(read)) {
          throw item.error("each node may be named only once, got " + read + " twice");
        }
      }
    }
    if (nodes.isEmpty()) {
      throw value.error("expected at least one node, got none");
    }
    return List.copyOf(nodes);
  }
}
