package dev.faultline.cli.command.run;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.WatchdogFuture;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Retention;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Repeats a stored run without the seed and settings of the command, to learn its leaders. */
record UnchangedRecording(CliEnvironment environment, Protocols protocols, Duration hangTimeout) {
  /** Returns the stored run; empty if it needs the command's settings to load or to finish. */
  Optional<CompletedRun> run(String name) {
    return load(name).filter(Scenario::isStored).flatMap(this::run);
  }

  private Optional<CompletedRun> run(Scenario scenario) {
    Execution execution = new Execution(scenario.keeping(Retention.SUMMARY), protocols, true);
    CancellableTasks tasks =
        new CancellableTasks(
            environment::isCancelled, 1, hangTimeout, CancellableTasks.SHORT_GRACE);
    try (DelayedProgressBar bar = environment.startTask("replaying the recording")) {
      Function<SimulationStartListener, CompletedRun> task =
          listener -> execution.withListener(listener).run(bar);
      return tasks.ends(List.of(task), Progress.NONE).getFirst()
              instanceof WatchdogFuture.End.Done<CompletedRun>(CompletedRun run)
          ? Optional.of(run)
          : Optional.empty();
    }
  }

  private Optional<Scenario> load(String name) {
    try {
      return Optional.of(
          new ScenarioLoader(protocols).load(environment.findScenario(name), List.of()));
    } catch (ScenarioException rejected) {
      return Optional.empty();
    }
  }
}
