package dev.faultline.output.terminal;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Relates the faults of a run to its changes of leader. */
final class LeaderChanges {
  private final List<LeaderSpan> spans;

  /** A system with a fixed coordinator, or with a leader for each group, has none to report. */
  LeaderChanges(List<LeaderSpan> all) {
    boolean changes = all.stream().map(LeaderSpan::node).distinct().count() > 1;
    boolean overlap =
        IntStream.range(1, all.size()).anyMatch(i -> all.get(i).from() < all.get(i - 1).to());
    this.spans = changes && !overlap ? all : List.of();
  }

  /** Returns whether the fault hit only the node that led when it began. */
  boolean isOfLeader(FaultSpan fault) {
    return fault.kind().haltsNodes() && fault.nodes().size() == 1 && hitsLeader(fault, spans);
  }

  static boolean hitsLeader(FaultSpan fault, List<LeaderSpan> spans) {
    return spans.stream()
        .filter(span -> span.from() <= fault.from() && fault.from() <= span.to())
        .anyMatch(span -> fault.nodes().contains(span.node()));
  }

  /**
   * Describes the changes in the impact period of a fault, unless it cannot have caused them, or
   * another of all the faults has since halted the leader.
   */
  Optional<String> after(FaultImpact impact, List<FaultSpan> all) {
    FaultSpan fault = impact.fault();
    long nextFault =
        all.stream()
            .filter(other -> other.from() > fault.from() && isOfLeader(other))
            .mapToLong(FaultSpan::from)
            .min()
            .orElse(Long.MAX_VALUE);
    boolean isSuspect =
        !impact.recover().equals(TimeSinceFault.NO_DIP)
            || fault.isOrder()
            || (hitsLeader(fault, spans) && !impact.overlaps());
    List<LeaderSpan> elected =
        spans.stream()
            .skip(1)
            .filter(span ->
                isSuspect
                    && span.from() > fault.from()
                    && span.from() <= Math.min(impact.until(), nextFault))
            .toList();
    if (elected.size() != 1) {
      return elected.isEmpty() ? Optional.empty() : Optional.of(elected.size() + " elections");
    }
    LeaderSpan next = elected.getFirst();
    return Optional.of(
        next.node()
            + (FaultImpactTable.hasLateOutage(impact)
                ? " elected at " + NumberFormats.since(next.from())
                : " elected after " + NumberFormats.duration(next.from() - fault.from())));
  }
}
