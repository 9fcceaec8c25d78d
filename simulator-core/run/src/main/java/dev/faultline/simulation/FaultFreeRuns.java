package dev.faultline.simulation;

import dev.faultline.random.Choices;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts runs of the same seed without faults and checks, to compare a run with. It does not refer
 * to that run, so that a result can keep it.
 */
final class FaultFreeRuns {
  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final Optional<Choices> choices;
  private @Nullable Simulation latest;
  private long steps;

  FaultFreeRuns(Deployment<?> deployment, RunSettings settings, Optional<Choices> choices) {
    this.deployment = deployment;
    this.settings = settings;
    this.choices = choices;
  }

  /** Returns a new run at time 0. */
  Simulation start() {
    Options unchecked = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    Simulation run =
        new Simulation(
            deployment,
            settings
                .withFaults(List.of(), List.of())
                .with(Retention.SUMMARY)
                .withWarmUp(Duration.ZERO),
            choices.map(unchecked::choosing).orElse(unchecked),
            () -> steps++);
    latest = run;
    return run;
  }

  /** Simulates the fault phase, or its part before a time, and returns what its clients saw. */
  ServiceLevels serviceLevelsUntil(long time) {
    long end = Math.min(time, settings.duration().toNanos());
    Simulation run = start();
    try {
      run.runTo(end - 1);
      if (!run.isStopped()) {
        run.engine().advanceTo(end);
      }
      Optional.ofNullable(run.workload()).ifPresent(Workload::end);
      return run.metrics().serviceLevels(end);
    } finally {
      release();
    }
  }

  /** Returns a number that grows while one of the runs advances. Any thread may call it. */
  long progress() {
    Simulation run = latest;
    return steps + (run == null ? 0 : run.progress());
  }

  void release() {
    Simulation run = latest;
    if (run != null) {
      steps += run.progress();
      latest = null;
      run.releaseNodes();
    }
  }
}
