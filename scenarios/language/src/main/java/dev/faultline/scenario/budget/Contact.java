package dev.faultline.scenario.budget;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Whether faults and links can touch some servers, or messages from or to them. What is drawn from
 * all servers can.
 *
 * @param groups the servers of a group of the system by its name; none for clients
 */
record Contact(List<NodeId> servers, Function<String, List<NodeId>> groups) {
  /** Can an effect touch them? */
  boolean with(Effect effect) {
    return switch (effect) {
      case Effect.Partition partition -> with(partition);
      case Effect.Clog(List<NodeId> from, List<NodeId> to) -> with(from, to);
      case Effect.Noise noise -> with(noise.from(), noise.to());
      case Effect.MessageFault fault -> with(fault.from(), fault.to());
      default -> effect.aim().map(this::with).orElse(true);
    };
  }

  /**
   * Can links from any of some nodes to any of some others touch them?
   *
   * @param from empty for all
   * @param to empty for all
   */
  boolean with(List<NodeId> from, List<NodeId> to) {
    return from.isEmpty() || to.isEmpty() || hasAny(from) || hasAny(to);
  }

  /** Of the shapes that name nobody, or only one side, every server is on some side. */
  private boolean with(Effect.Partition partition) {
    return switch (partition.cut()) {
      case Cut.Groups groups -> hasAny(partition.named());
      case Cut.OneWay oneWay -> hasAny(partition.named());
      case Cut.Links links -> hasAny(partition.named());
      case Cut.Bridge bridge -> true;
      case Cut.Ring ring -> true;
      case Cut.Isolate isolate -> true;
      case Cut.Split split -> true;
    };
  }

  private boolean with(Target target) {
    return switch (target) {
      case Target.Named(List<NodeId> nodes) -> hasAny(nodes);
      case Target.RandomSets sets -> hasAny(sets.nodes());
      case Target.Group(String group) -> hasAny(groups.apply(group));
      case Target.RandomOf(int count, String group) -> hasAny(groups.apply(group));
      default -> true;
    };
  }

  private boolean hasAny(Collection<NodeId> nodes) {
    return nodes.stream().anyMatch(servers::contains);
  }
}
