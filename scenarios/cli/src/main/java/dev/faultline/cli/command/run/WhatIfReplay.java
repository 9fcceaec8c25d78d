package dev.faultline.cli.command.run;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.cli.record.ComparisonJson;
import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.CounterfactualSummary;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstDifference;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reruns a recorded run with changed settings. The operations and faults stay the same, as do the
 * random draws that the change does not affect.
 */
final class WhatIfReplay {
  private final CliEnvironment environment;
  private final ClassPathOption classPath;
  private final Protocols protocols;
  private final WhatIfOptions whatIf;
  private final Duration hangTimeout;

  /**
   * @param hangTimeout how long code may run or block before it counts as hung
   */
  WhatIfReplay(
      CliEnvironment environment,
      ClassPathOption classPath,
      Protocols protocols,
      WhatIfOptions whatIf,
      Duration hangTimeout) {
    this.environment = environment;
    this.classPath = classPath;
    this.protocols = protocols;
    this.whatIf = whatIf;
    this.hangTimeout = hangTimeout;
  }

  /**
   * Runs the modified scenario and prints it next to the recorded run.
   *
   * @param argument the recorded run as it was typed
   * @param file its scenario
   * @param was the unmodified replay
   * @return the exit code of the modified run
   */
  int show(String argument, Path file, CompletedRun was) {
    Scenario changed = new ScenarioLoader(protocols).load(file, whatIf.settings());
    if (changed.equals(was.scenario())) {
      throw new ScenarioException(
          "--set "
              + String.join(" --set ", whatIf.settings())
              + ": the recorded run already has this value");
    }
    CompletedRun would = run(changed, was.keepGoing());
    Optional<FirstDifference> parting = parting(was, changed);
    List<Side> sides =
        List.of(
            new Side(CounterfactualSummary.WAS, was), new Side(CounterfactualSummary.WOULD, would));
    String command = command(argument);
    String json = ComparisonJson.of(sides, parting, environment.version(), command);
    environment.print(
        whatIf.json()
            ? json
            : CounterfactualSummary.of(was, would, whatIf.settings(), parting, environment.ink()));
    Rows rows = new Rows(environment.ink());
    int written = whatIf.noFiles() ? ExitCode.AS_EXPECTED : write(sides, json, rows);
    if (!whatIf.json()) {
      environment.print(rows.whole("replay", command).toString());
    }
    return ExitCode.mostSevere(List.of(ExitCode.of(would), written));
  }

  private CompletedRun run(Scenario scenario, boolean keepGoing) {
    try (LateBar bar = environment.startTask("replaying with the change")) {
      Execution execution = new Execution(scenario, protocols, keepGoing);
      return WatchdogTaskRunner.call(hangTimeout, vigil -> execution.watchedBy(vigil).run(bar));
    }
  }

  private Optional<FirstDifference> parting(CompletedRun was, Scenario changed) {
    try (LateBar bar = environment.startTask("comparing")) {
      bar.at(0);
      return FirstDifference.between(was.scenario(), changed, was.keepGoing(), protocols);
    }
  }

  private int write(List<Side> sides, String json, Rows rows) {
    CompletedRun was = sides.getFirst().run();
    Path folder =
        RunFolder.ofScenario(whatIf.out(), was.scenario().name())
            .resolve("what-if-seed-" + was.result().seed());
    String title = was.scenario().name() + ", " + String.join(", ", whatIf.settings());
    return new ComparisonFiles(environment, classPath, protocols, rows)
        .write(folder, title, sides, json);
  }

  private String command(String argument) {
    List<String> words = new ArrayList<>(List.of("replay", argument));
    whatIf.settings().forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(environment.command(), classPath, words);
  }
}
