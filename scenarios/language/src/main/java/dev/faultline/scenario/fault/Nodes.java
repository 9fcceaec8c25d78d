package dev.faultline.scenario.fault;

import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Value;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists of nodes that name nobody twice. */
final class Nodes {
  private Nodes() {}

  /** Reads a list of at least one node. */
  static List<NodeId> distinct(Value value, Form<?> list, Form<List<NodeId>> entry) {
    return distinct(value, list, entry, List.of());
  }

  /** Reads a list of at least one node, all different from some others too. */
  static List<NodeId> distinct(
      Value value, Form<?> list, Form<List<NodeId>> entry, Collection<NodeId> others) {
    Set<NodeId> nodes = new LinkedHashSet<>();
    for (Value item : value.items(list)) {
      for (NodeId read : entry.read(item)) {
        if (!nodes.add(read) || others.contains(read)) {
          throw item.error("names " + read + " twice");
        }
      }
    }
    if (nodes.isEmpty()) {
      throw value.error("expected at least one node, got none");
    }
    return List.copyOf(nodes);
  }
}
