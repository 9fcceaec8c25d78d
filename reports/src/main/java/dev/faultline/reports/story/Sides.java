package dev.faultline.reports.story;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.values.NodeId;
import java.util.List;

/** Finds the groups of nodes that could still reach each other during a partition. */
public final class Sides {
  private Sides() {}

  /**
   * Returns the groups of nodes into which a partition split the network; empty for other faults,
   * and for partitions that do not form separate groups.
   */
  public static List<List<NodeId>> of(Account account, FaultSpan fault) {
    return account.effect(fault).map(effect -> sides(account, fault, effect)).orElse(List.of());
  }

  private static List<List<NodeId>> sides(Account account, FaultSpan fault, Effect effect) {
    return switch (effect) {
      case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) -> groups;
      case Effect.Partition(Cut.Isolate isolate) -> splitFromOthers(account, fault);
      case Effect.Partition(Cut.Split split) -> splitFromOthers(account, fault);
      default -> List.of();
    };
  }

  private static List<List<NodeId>> splitFromOthers(Account account, FaultSpan fault) {
    List<NodeId> others =
        account.servers().stream().filter(server -> !fault.nodes().contains(server)).toList();
    return List.of(fault.nodes(), others);
  }
}
