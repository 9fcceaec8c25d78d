package dev.faultline.execution;

import dev.faultline.simulation.RunResult;
import java.util.Optional;

/** Adds a column to sweeps and comparisons. Every provider is asked about every run. */
public interface FaultTimePlugin {

  /** Returns the worst time of the run's faults; empty if the run has no such figure. */
  Optional<FaultTime> worst(RunResult result);
}
