package dev.faultline.protocols.mapreduce.speculation;

import dev.faultline.values.Share;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * LATE (Zaharia and others, OSDI 2008): slow tasks get backups in the order of their estimated time
 * left, on workers that are not slow, in a limited share of the slots.
 */
final class LateSpeculationRule implements SpeculationRule {
  private final SpeculationSettings settings;
  private final List<StageProgress> stages;
  private final double[] scoreByWorker;
  private final int maxBackups;
  private double slowWorkerScore;

  /** Creates the rule on views of a job's progress that the caller keeps up to date. */
  LateSpeculationRule(
      SpeculationSettings settings, List<StageProgress> stages, double[] scoreByWorker, int slots) {
    this.settings = settings;
    this.stages = stages;
    this.scoreByWorker = scoreByWorker;
    // Without the subtraction, 7 % of 100 slots would be rounded up to 8.
    this.maxBackups = (int) Math.ceil(settings.speculativeCap().value() * slots - 1e-9);
  }

  @Override
  public List<AttemptProgress> stragglers(StageProgress stage, long now) {
    List<AttemptProgress> stragglers = stage.candidates(settings.minRuntime().toNanos(), now);
    if (!stragglers.isEmpty()) {
      double slowRate = percentile(rates(stage, now), settings.slowTaskThreshold());
      stragglers.removeIf(attempt -> rate(attempt, now) >= slowRate);
      stragglers.sort(Comparator.comparingDouble(attempt -> -timeLeft(attempt, now)));
      slowWorkerScore = percentile(Arrays.stream(scoreByWorker), settings.slowNodeThreshold());
    }
    return stragglers;
  }

  @Override
  public boolean admits(StageProgress stage, int worker) {
    int backups = 0;
    for (StageProgress each : stages) {
      backups += each.backups();
    }
    return backups < maxBackups && scoreByWorker[worker] >= slowWorkerScore;
  }

  /** Includes completed tasks, because otherwise the last straggler would never count as slow. */
  private static DoubleStream rates(StageProgress stage, long now) {
    return DoubleStream.concat(
        stage.runtimes().mapToDouble(nanos -> 1.0 / Math.max(1, nanos)),
        stage.running().stream()
            .filter(attempt -> attempt.score > 0)
            .mapToDouble(attempt -> rate(attempt, now)));
  }

  private static double rate(AttemptProgress attempt, long now) {
    return attempt.score / Math.max(1, now - attempt.startedAt);
  }

  private static double timeLeft(AttemptProgress attempt, long now) {
    return (1 - attempt.score) / rate(attempt, now);
  }

  /** Interpolates linearly between ranks; 0 if there are no values. */
  private static double percentile(DoubleStream values, Share share) {
    double[] sorted = values.sorted().toArray();
    if (sorted.length == 0) {
      return 0;
    }
    double rank = share.value() * (sorted.length - 1);
    double below = sorted[(int) rank];
    return below + (rank - (int) rank) * (sorted[(int) Math.ceil(rank)] - below);
  }
}
