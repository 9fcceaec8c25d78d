package dev.faultline.execution;

import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.BaselineHeadStart;
import dev.faultline.simulation.Simulation;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Simulates a run's baseline on another thread. It stays behind the run, because the baseline has
 * to end where the run does, which a violation may stop at any time.
 */
final class ParallelBaseline implements AutoCloseable {
  private final BlockingQueue<Long> reachedTimes = new LinkedBlockingQueue<>();
  private final ParallelTasks tasks = new ParallelTasks();
  private final ParallelTasks.Task<Optional<BaselineHeadStart>> follower;

  /**
   * Checked before each event: the watchdog sees no progress while the run waits for the thread.
   */
  private volatile boolean hasRunEnded;

  ParallelBaseline(Scenario scenario, Protocols protocols) {
    this.follower = tasks.start(() -> follow(scenario, protocols));
  }

  /** Returns whether a summary of the scenario is likely to need a baseline, and a core is idle. */
  static boolean isUseful(Scenario scenario) {
    return !scenario.faults().isEmpty()
        && scenario.workload().isPresent()
        // Nothing would end the processes of a baseline that turns out not to be needed.
        && !scenario.system().hasExternalProcesses()
        && ParallelTasks.hasCapacity();
  }

  private Optional<BaselineHeadStart> follow(Scenario scenario, Protocols protocols) {
    if (hasRunEnded) {
      return Optional.empty();
    }
    try {
      PreparedRun own = scenario.prepare(protocols);
      BaselineHeadStart baseline = new BaselineHeadStart(own.deployment(), own.settings());
      for (long time = reachedTimes.take(); !hasRunEnded; time = reachedTimes.take()) {
        baseline.advanceTo(time, () -> !hasRunEnded);
      }
      return Optional.of(baseline);
    } catch (InterruptedException e) {
      throw new CancellationException();
    }
  }

  /** Lets the baseline advance to a time that the run has reached. */
  void reached(long nanos) {
    reachedTimes.add(nanos);
  }

  /** Stops the thread, and lets the run continue the baseline from where it is. */
  void handOverTo(Simulation run) {
    hasRunEnded = true;
    reachedTimes.add(0L); // wakes the thread
    follower.get().ifPresent(baseline -> baseline.handOverTo(run));
  }

  @Override
  public void close() {
    hasRunEnded = true;
    tasks.close();
  }
}
