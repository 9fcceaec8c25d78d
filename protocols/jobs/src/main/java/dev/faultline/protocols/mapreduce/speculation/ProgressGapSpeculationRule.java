package dev.faultline.protocols.mapreduce.speculation;

import java.util.Comparator;
import java.util.List;

/**
 * The rule of {@code TaskInProgress.hasSpeculativeTask} in early Hadoop: every task that is far
 * enough behind the average gets a backup, without a ranking or a limit, on any other worker.
 */
record ProgressGapSpeculationRule(SpeculationSettings settings) implements SpeculationRule {
  @Override
  public List<AttemptProgress> stragglers(StageProgress stage, long now) {
    List<AttemptProgress> stragglers = stage.candidates(settings.minRuntime().toNanos(), now);
    if (!stragglers.isEmpty()) {
      double mean = stage.meanScore();
      stragglers.removeIf(attempt -> mean - attempt.score < settings.progressGap().value());
      stragglers.sort(Comparator.comparingInt(attempt -> attempt.task));
    }
    return stragglers;
  }
}
