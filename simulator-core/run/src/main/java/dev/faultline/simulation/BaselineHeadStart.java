package dev.faultline.simulation;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The beginning of a run's baseline, the same seed without faults. Another thread can simulate it
 * beside the run, because it has a deployment of its own.
 */
public final class BaselineHeadStart {
  private final Simulation baseline;

  /** Sets the baseline up. The arguments must be equal to those of the run, but not shared. */
  public BaselineHeadStart(Deployment<?> deployment, RunSettings settings) {
    this.baseline = new FaultFreeRuns(deployment, settings, Optional.empty()).startBaseline();
  }

  /** Simulates up to a time that the run has reached, for as long as a condition holds. */
  public void advanceTo(long nanos, BooleanSupplier condition) {
    baseline.runWhile(() -> baseline.engine().nextTime() < nanos && condition.getAsBoolean());
  }

  /** Lets the run continue the baseline from here if it needs one. Call it before the run ends. */
  public void handOverTo(Simulation run) {
    // It may have stopped only because it shared the heap with the run.
    if (!baseline.isStopped()) {
      run.faultFree().continueFrom(baseline);
    }
  }
}
