package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Renames the nodes in a fault's effect, including those in nested records and lists. */
final class NodeRenamer {
  private final Map<NodeId, NodeId> names;

  private NodeRenamer(Map<NodeId, NodeId> names) {
    this.names = names;
  }

  static SortedSet<NodeId> nodes(Effect effect) {
    return new TreeSet<>(effect.named());
  }

  /**
   * Returns the fault's effect with its nodes renamed, and without the nodes that have no new name.
   *
   * @param names maps each remaining node to its new name
   * @return empty if a list of nodes would become empty, or a required node is removed
   */
  static Optional<Effect> renamed(Effect effect, Map<NodeId, NodeId> names) {
    return new NodeRenamer(names).rewritten(effect).map(Effect.class::cast);
  }

  static Optional<Effect> without(Effect effect, NodeId gone) {
    SortedMap<NodeId, NodeId> names = new TreeMap<>();
    nodes(effect).forEach(node -> names.put(node, node));
    names.remove(gone);
    return renamed(effect, names);
  }

  private Optional<Object> rewritten(Object value) {
    return switch (value) {
      case NodeId node -> Optional.ofNullable(names.get(node));
      case LinkEnd.Selected selected -> Optional.of(selected);
      case List<?> list -> list(list);
      case Optional<?> given when given.isPresent() -> rewritten(given.get()).map(Optional::of);
      case Record record -> record(record);
      default -> Optional.of(value);
    };
  }

  /** Renames the nodes in a list. Fails if none remains, as an empty list often means all nodes. */
  private Optional<Object> list(List<?> list) {
    List<Object> items = new ArrayList<>();
    list.forEach(item -> rewritten(item).ifPresent(items::add));
    return items.isEmpty() && !list.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(items));
  }

  private Optional<Object> record(Record record) {
    RecordShape shape = RecordShape.of(record.getClass());
    Optional<Object> result = Optional.of(record);
    for (int i = 0; i < shape.size(); i++) {
      int component = i;
      Object old = shape.read(record, i);
      if (old instanceof Record
          || old instanceof List
          || old instanceof NodeId
          || old instanceof Optional) {
        Optional<Object> changed = rewritten(old);
        result =
            result.flatMap(copy -> changed.flatMap(value -> shape.with(copy, component, value)));
      }
    }
    return result;
  }
}
