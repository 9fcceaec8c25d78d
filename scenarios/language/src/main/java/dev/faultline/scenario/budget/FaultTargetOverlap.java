package dev.faultline.scenario.budget;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnds;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/**
 * Decides whether a fault or a link can affect a given set of servers or their messages.
 *
 * @param groups returns the servers of a named group; empty for clients
 */
record FaultTargetOverlap(List<NodeId> servers, Function<String, List<NodeId>> groups) {
  boolean with(Effect effect) {
    if (LinkEnds.targets(effect).stream().anyMatch(this::with)) {
      return true;
    }
    if (effect instanceof Effect.Partition partition) {
      return with(partition);
    }
    return LinkEnds.of(effect)
        .map(ends ->
            ends.from().isAny()
                || ends.to().isAny()
                || hasAny(ends.from().listed())
                || hasAny(ends.to().listed()))
        .or(() -> effect.aim().map(this::with))
        .orElse(true);
  }

  /** Returns whether some links can involve the servers; an empty side means all nodes. */
  boolean with(List<NodeId> from, List<NodeId> to) {
    return from.isEmpty() || to.isEmpty() || hasAny(from) || hasAny(to);
  }

  /** A partition affects every server unless it lists the nodes on all of its sides. */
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
    return nodes.stream().anyMatch(new HashSet<>(servers)::contains);
  }
}
