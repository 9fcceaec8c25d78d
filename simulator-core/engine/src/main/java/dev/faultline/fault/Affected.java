package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes that failure detectors may suspect because of a fault: the fault's targets, or the
 * endpoints of the links that it affects.
 *
 * @param nodes empty if any node may be suspected
 * @param isolated whether all links of these nodes are affected, so that they may themselves
 *     suspect any other node
 */
public record Affected(List<NodeId> nodes, boolean isolated) {
  public Affected {
    nodes = List.copyOf(nodes);
  }

  static Affected by(Effect effect, List<NodeId> targets) {
    if (effect instanceof ConnectionReset reset) {
      return between(reset.from(), reset.to());
    }
    Optional<LinkEnds> ends = LinkEnds.of(effect);
    if (ends.isPresent()) {
      return between(ends.get().from().resolved(), ends.get().to().resolved());
    }
    return switch (effect) {
      case Effect.Partition(Cut.Bridge cut) -> new Affected(List.of(), true);
      case Effect.Partition partition when targets.isEmpty() ->
          new Affected(effect.named().stream().distinct().toList(), false);
      default -> new Affected(targets, effect instanceof Effect.Partition);
    };
  }

  /** Returns the nodes affected by a fault on these links; an empty list stands for all nodes. */
  private static Affected between(List<NodeId> from, List<NodeId> to) {
    return new Affected(
        Stream.concat(from.stream(), to.stream()).distinct().toList(),
        from.isEmpty() || to.isEmpty());
  }

  /** Returns whether the fault may be why one node suspects another. */
  public boolean explains(NodeId observer, NodeId suspect) {
    return nodes.isEmpty() || nodes.contains(suspect) || (isolated && nodes.contains(observer));
  }
}
