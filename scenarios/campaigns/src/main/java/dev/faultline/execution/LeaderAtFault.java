package dev.faultline.execution;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.BinarySearch;
import java.util.List;
import java.util.Optional;

/**
 * The node that led when a fault began.
 *
 * @param fault the id of the fault
 * @param time when it began, in virtual nanoseconds
 * @param leader the name of the node; empty if none led
 */
public record LeaderAtFault(String fault, long time, Optional<String> leader) {
  /** Returns one for each fault, or none if the run never had a leader. */
  public static List<LeaderAtFault> of(RunResult result) {
    List<LeaderSpan> leaders = result.leaders();
    return leaders.isEmpty()
        ? List.of()
        : result.faults().stream().map(fault -> of(fault, leaders)).toList();
  }

  static LeaderAtFault of(FaultSpan fault, List<LeaderSpan> leaders) {
    int elected = BinarySearch.countWhile(leaders, span -> span.from() <= fault.from());
    return new LeaderAtFault(
        fault.id(),
        fault.from(),
        elected == 0 || leaders.get(elected - 1).to() < fault.from()
            ? Optional.empty()
            : Optional.of(leaders.get(elected - 1).node().name()));
  }
}
