package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.Lazy;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Isolates the faults that overlap or closely follow another while service is slower. The time
 * before such a fault does not show what is normal.
 */
final class SlowdownIsolation {
  /** Each costs up to two runs, which the figures of dips often need anyway. */
  private static final int MAX_FAULTS = 5;

  private final List<FaultImpact> impacts;
  private final ServiceLevels levels;
  private final EarlierFaults earlier;
  private final Lazy<List<Integer>> selected = new Lazy<>(this::select);

  SlowdownIsolation(List<FaultImpact> impacts, ServiceLevels levels, EarlierFaults earlier) {
    this.impacts = impacts;
    this.levels = levels;
    this.earlier = earlier;
  }

  /** Returns whether a fault needs and gets such runs, without simulating them. */
  boolean covers(int fault) {
    return isClose(fault) && selected.get().contains(fault);
  }

  /** Simulates the runs with and without a fault, if it is covered. */
  Optional<IsolatedFault> of(int fault) {
    return covers(fault) ? earlier.isolate(fault) : Optional.empty();
  }

  private List<Integer> select() {
    return IntStream.range(0, impacts.size())
        .filter(fault -> isClose(fault) && isSlowerDuring(impacts.get(fault).fault()))
        .limit(MAX_FAULTS)
        .boxed()
        .toList();
  }

  private boolean isClose(int fault) {
    FaultImpact impact = impacts.get(fault);
    return impact.overlaps()
        || (fault > 0
            && FaultImpactAnalysis.areClose(impacts.get(fault - 1).fault(), impact.fault()));
  }

  private boolean isSlowerDuring(FaultSpan fault) {
    Span span = FaultPhases.during(fault, levels);
    return span.from() < span.to()
        && Stream.concat(
                Stream.of(Optional.<String>empty()),
                levels.clientRegions().stream().map(Optional::of))
            .anyMatch(region ->
                isSlower(
                    PhaseFigures.of(levels, region, span.from(), span.to()),
                    PhaseFigures.of(levels.baseline(), region, span.from(), span.to())));
  }

  private static boolean isSlower(PhaseFigures actual, PhaseFigures normal) {
    return normal.completed() >= FaultPhases.MIN_SAMPLE
        && (normal.throughput() > IsolatedFault.MIN_FACTOR * actual.throughput()
            || IntStream.of(50, 99)
                .anyMatch(percent ->
                    (double) actual.percentile(percent).orElse(0L)
                        > IsolatedFault.MIN_FACTOR
                            * (double) normal.percentile(percent).orElse(0L)));
  }
}
