package dev.faultline.protocols.mapreduce.speculation;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Hadoop's {@code DefaultSpeculator} with its {@code LegacyTaskRuntimeEstimator}: each search picks
 * the one task for which a new attempt of average length saves the most time.
 */
record HadoopSpeculationRule(SpeculationSettings settings) implements SpeculationRule {
  private static final int MIN_COMPLETED_PERCENT = 5;
  private static final double MIN_SCORE = 0.0001;
  private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(9).toNanos();

  @Override
  public List<AttemptProgress> stragglers(StageProgress stage, long now) {
    OptionalDouble meanRuntime = stage.meanRuntime();
    if (meanRuntime.isEmpty()
        || 100 * stage.completedTasks() < MIN_COMPLETED_PERCENT * stage.tasks()) {
      return List.of();
    }
    AttemptProgress best = null;
    double longest = meanRuntime.getAsDouble();
    for (AttemptProgress attempt : stage.running()) {
      double left = timeLeft(attempt, now);
      if (left > longest && stage.mayGetBackup(attempt)) {
        best = attempt;
        longest = left;
      }
    }
    return best == null ? List.of() : List.of(best);
  }

  /** Extrapolates the last report. That of a silent attempt counts as repeated every 9 s. */
  private static double timeLeft(AttemptProgress attempt, long now) {
    long reportedAt = now - (now - attempt.reportedAt) % MAX_SILENCE_NANOS;
    double runtime = (reportedAt - attempt.startedAt) / Math.max(MIN_SCORE, attempt.score);
    return runtime - (now - attempt.startedAt);
  }

  @Override
  public boolean admits(StageProgress stage, int worker) {
    double byShare =
        Math.max(
            settings.capOfTotal().value() * stage.tasks(),
            settings.capOfRunning().value() * stage.runningTasks());
    return stage.backups() < Math.max(settings.minimumAllowed(), (int) byShare);
  }

  @Override
  public OptionalLong pauseNanos() {
    return OptionalLong.of(settings.pauseMillis() * 1_000_000L);
  }
}
