package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The senders or the receivers of a fault on links. */
public sealed interface LinkEnd {

  /** Returns every node, clients included. */
  static LinkEnd any() {
    return new Listed(List.of());
  }

  /** The given nodes; an empty list stands for every node. */
  record Listed(List<NodeId> nodes) implements LinkEnd {
    public Listed {
      nodes = List.copyOf(nodes);
    }
  }

  /** The nodes that a target, such as {@code leader}, selects when the fault begins. */
  record Selected(Target target) implements LinkEnd {}

  static LinkEnd of(List<NodeId> nodes) {
    return new Listed(nodes);
  }

  static LinkEnd of(NodeId node) {
    return new Listed(List.of(node));
  }

  default boolean isAny() {
    return equals(any());
  }

  /** Returns the target, unless the nodes are listed. */
  default Optional<Target> selection() {
    return this instanceof Selected(Target target) ? Optional.of(target) : Optional.empty();
  }

  /** Returns the listed nodes; none for a target, and none for {@link #any}. */
  default List<NodeId> listed() {
    return this instanceof Listed(List<NodeId> nodes) ? nodes : List.of();
  }

  /**
   * Returns the nodes of a fault that has begun, whose targets the injector has replaced.
   *
   * @return empty for every node
   */
  default List<NodeId> resolved() {
    if (this instanceof Selected(Target target)) {
      throw new IllegalStateException("the target " + target + " has not been resolved to nodes");
    }
    return listed();
  }
}
