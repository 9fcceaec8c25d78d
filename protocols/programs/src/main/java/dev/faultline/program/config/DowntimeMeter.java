package dev.faultline.program.config;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Counts the nodes that the faults of a finished run took out at the same time. */
public record DowntimeMeter(RunResult run) {

  /** Returns the most of the selected nodes that were stopped or paused at once. */
  public int mostHalted(Predicate<NodeId> isCounted) {
    return most(isCounted, span -> span.kind().haltsNodes() ? span.nodes() : List.of());
  }

  /** Like {@link #mostHalted}, and also counts failing disks and nodes that were cut off. */
  public int mostUnavailable(Predicate<NodeId> isCounted) {
    Map<String, Effect> effects = new HashMap<>();
    for (FaultAction action : run.actions()) {
      effects.put(action.id(), action.effect());
    }
    return most(
        isCounted,
        span ->
            switch (effects.get(span.id())) {
              case null -> List.of();
              case Effect.Partition(Cut.Isolate isolate) -> span.nodes();
              case Effect.Partition(Cut.Groups(List<List<NodeId>> groups)) ->
                  outsideLargest(groups);
              case Effect effect ->
                  span.kind().haltsNodes() || DowntimeLimits.stopsOrDamages(effect)
                      ? span.nodes()
                      : List.of();
            });
  }

  private static List<NodeId> outsideLargest(List<List<NodeId>> groups) {
    return groups.stream()
        .sorted(Comparator.comparingInt(List::size))
        .limit(groups.size() - 1L)
        .flatMap(List::stream)
        .toList();
  }

  private int most(Predicate<NodeId> isCounted, Function<FaultSpan, List<NodeId>> takenOut) {
    List<FaultSpan> outages =
        run.faults().stream()
            .filter(span -> span.skipped().isEmpty() && !takenOut.apply(span).isEmpty())
            .toList();
    long most = 0;
    for (FaultSpan begun : outages) {
      long count =
          outages.stream()
              .filter(span -> isActive(span, begun.from()))
              .flatMap(span -> takenOut.apply(span).stream())
              .filter(isCounted)
              .distinct()
              .count();
      most = Math.max(most, count);
    }
    return (int) most;
  }

  /** A fault has no length if the run ended when it began. */
  private static boolean isActive(FaultSpan span, long time) {
    return span.from() == time || (span.from() < time && time < span.to());
  }
}
