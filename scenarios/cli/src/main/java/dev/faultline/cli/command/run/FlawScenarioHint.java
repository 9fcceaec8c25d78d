package dev.faultline.cli.command.run;

import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ScenarioFinder;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.scenario.SystemSection;
import java.util.List;
import java.util.Locale;

/** Most flaws show only under certain faults and settings, which their library scenarios have. */
final class FlawScenarioHint {
  private FlawScenarioHint() {}

  /** Adds the command that runs such a scenario, if the run passed although it has a flaw. */
  static void add(CompletedRun run, CliEnvironment environment, NextSteps next) {
    SystemSection system = run.scenario().system();
    if (system.flaw().isEmpty() || run.result().verdict() != Verdict.PASS) {
      return;
    }
    String prefix =
        system.protocol() + "/flaw-" + system.flaw().get().toLowerCase(Locale.ROOT) + "-";
    new ScenarioFinder(environment.library())
        .files().keySet().stream()
            .filter(name -> name.startsWith(prefix))
            .findFirst()
            .map(name -> ShellCommand.of(environment.command(), List.of("run", name)))
            .ifPresent(command -> next.add("flaw shows in", command));
  }
}
