package dev.faultline.reports.story;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.values.NodeId;
import java.util.List;

/** Finds the groups of nodes that could still reach each other during a partition. */
public final class PartitionSideFinder {
  PartitionSideFinder() {}

  /** Returns the groups of nodes that a partition separated; empty if it formed no groups. */
  public static List<List<NodeId>> of(ExplanationInput account, FaultSpan fault) {
    return switch (account.effect(fault).orElse(null)) {
      case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) -> groups;
      case Effect.Partition(Cut.Isolate isolate) -> splitFromOthers(account, fault);
      case Effect.Partition(Cut.Split split) -> splitFromOthers(account, fault);
      case null, default -> List.of();
    };
  }

  private static List<List<NodeId>> splitFromOthers(ExplanationInput account, FaultSpan fault) {
    List<NodeId> others =
        account.servers().stream().filter(server -> !fault.nodes().contains(server)).toList();
    return List.of(fault.nodes(), others);
  }
}
