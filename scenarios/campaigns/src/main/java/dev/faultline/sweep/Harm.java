package dev.faultline.sweep;

import dev.faultline.history.Symptoms;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeTo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The fault impact summary of a run: the worst availability, lost operations, time to detect and
 * time to recover of any fault, and the run's totals of duplicate executions and lost writes. A
 * metric that does not apply is empty.
 */
public record Harm(
    Optional<Double> share,
    Optional<Long> lost,
    TimeTo detect,
    TimeTo recover,
    Optional<Long> executedTwice,
    Optional<Long> writesLost) {
  static final Harm NONE = of(List.of(), Symptoms.NONE);

  static Harm of(List<FaultImpact> impacts, Symptoms symptoms) {
    return new Harm(
        impacts.stream().flatMap(impact -> impact.share().stream()).min(Double::compare),
        impacts.stream().map(FaultImpact::lost).max(Long::compare),
        TimeTo.worst(impacts.stream().map(FaultImpact::neededToDetect)),
        TimeTo.worst(impacts.stream().map(FaultImpact::recover)),
        symptoms.executedTwice().map(Symptoms.Counts::total),
        symptoms.writesLost().map(Symptoms.Counts::total));
  }

  /** Returns the worst value of each metric over several runs. */
  static Harm worst(List<Harm> runs) {
    return new Harm(
        runs.stream().flatMap(run -> run.share.stream()).min(Double::compare),
        most(runs, Harm::lost),
        TimeTo.worst(runs.stream().map(Harm::detect)),
        TimeTo.worst(runs.stream().map(Harm::recover)),
        most(runs, Harm::executedTwice),
        most(runs, Harm::writesLost));
  }

  private static Optional<Long> most(List<Harm> runs, Function<Harm, Optional<Long>> count) {
    return runs.stream().map(count).flatMap(Optional::stream).max(Long::compare);
  }

  /** Returns whether any fault took effect. */
  public boolean hadFaults() {
    return lost.isPresent();
  }
}
