package dev.faultline.comparison;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.FirstRun;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;

/**
 * Finds a fault that hits another role in a variant of a recorded run. A recording names nodes, so
 * the crash of a leader becomes that of a follower if the changed setting lets another node lead.
 */
public final class LeaderDifferenceFinder {
  private LeaderDifferenceFinder() {}

  /** Returns the modified run, with a warning about the first such fault. */
  public static FirstRun diagnose(RunResult recorded, FirstRun modified) {
    return between(recorded, modified.run().result()).map(modified::with).orElse(modified);
  }

  private static Optional<Diagnostic> between(RunResult recorded, RunResult modified) {
    if (modified.leaders().isEmpty()) {
      return Optional.empty();
    }
    for (FaultSpan fault : modified.faults()) {
      Optional<NodeId> before = leaderAt(fault.from(), recorded.leaders());
      Optional<NodeId> now = leaderAt(fault.from(), modified.leaders());
      if (before.isPresent() && distinguishes(fault, before.get(), now)) {
        return Optional.of(
            CommonDiagnostics.OTHER_LEADER
                .of(
                    "when "
                        + fault.title()
                        + " began at "
                        + NumberFormats.duration(fault.from())
                        + ", "
                        + now.map(NodeId::name).orElse("no node")
                        + " led instead of "
                        + before.get().name()
                        + ", so the fault may have another effect")
                .withRemedy(
                    "use compare --with on the original scenario, which resolves roles such as leader in each run"));
      }
    }
    return Optional.empty();
  }

  /** A fault of links has no targets, and may treat each of its ends differently. */
  private static boolean distinguishes(FaultSpan fault, NodeId before, Optional<NodeId> now) {
    List<NodeId> affected = fault.affected().nodes();
    boolean hitBefore = affected.contains(before);
    return hitBefore != now.filter(affected::contains).isPresent()
        || (hitBefore && fault.nodes().isEmpty() && !now.equals(Optional.of(before)));
  }

  private static Optional<NodeId> leaderAt(long time, List<LeaderSpan> leaders) {
    int elected = BinarySearch.countWhile(leaders, span -> span.from() <= time);
    return elected == 0 || leaders.get(elected - 1).to() < time
        ? Optional.empty()
        : Optional.of(leaders.get(elected - 1).node());
  }
}
