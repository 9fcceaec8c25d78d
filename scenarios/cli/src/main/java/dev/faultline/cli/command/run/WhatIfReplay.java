package dev.faultline.cli.command.run;

import dev.faultline.campaign.WatchedCall;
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
 * Runs a recorded run once more with a deviation: the same operations and faults, and the same
 * chance for all that the deviation leaves alone.
 */
final class WhatIfReplay {
  private final CliEnvironment environment;
  private final ClassPathOption classPath;
  private final Protocols protocols;
  private final WhatIfOptions deviation;
  private final Duration patience;

  /**
   * @param patience how long a run may work or wait without an event
   */
  WhatIfReplay(
      CliEnvironment environment,
      ClassPathOption classPath,
      Protocols protocols,
      WhatIfOptions deviation,
      Duration patience) {
    this.environment = environment;
    this.classPath = classPath;
    this.protocols = protocols;
    this.deviation = deviation;
    this.patience = patience;
  }

  /**
   * Shows it beside the run as it was.
   *
   * @param argument the recorded run as it was typed
   * @param file its scenario
   * @param was the run as it was
   * @return an exit code: how the run with the deviation answers what its scenario expects
   */
  int show(String argument, Path file, CompletedRun was) {
    Scenario changed = new ScenarioLoader(protocols).load(file, deviation.settings());
    if (changed.equals(was.scenario())) {
      throw new ScenarioException(
          "--set " + String.join(" --set ", deviation.settings()) + ": this is how it was");
    }
    CompletedRun would = run(changed, was.keepGoing());
    Optional<FirstDifference> parting = parting(was, changed);
    List<Side> sides =
        List.of(
            new Side(CounterfactualSummary.WAS, was), new Side(CounterfactualSummary.WOULD, would));
    String command = command(argument);
    String json = ComparisonJson.of(sides, parting, environment.version(), command);
    print(
        deviation.json()
            ? json
            : CounterfactualSummary.of(
                was, would, deviation.settings(), parting, environment.ink()));
    Rows rows = new Rows(environment.ink());
    int written = deviation.noFiles() ? ExitCode.AS_EXPECTED : write(sides, json, rows);
    if (!deviation.json()) {
      print(rows.whole("replay", command).toString());
    }
    return ExitCode.gravest(List.of(ExitCode.of(would), written));
  }

  private CompletedRun run(Scenario scenario, boolean keepGoing) {
    try (LateBar bar = environment.startTask("replaying with the deviation")) {
      Execution execution = new Execution(scenario, protocols, keepGoing);
      return WatchedCall.call(patience, vigil -> execution.watchedBy(vigil).run(bar));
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
        RunFolder.ofScenario(deviation.out(), was.scenario().name())
            .resolve("what-if-seed-" + was.result().seed());
    String title = was.scenario().name() + ", " + String.join(", ", deviation.settings());
    return new ComparisonFiles(environment, classPath, protocols, rows)
        .write(folder, title, sides, json);
  }

  private String command(String argument) {
    List<String> words = new ArrayList<>(List.of("replay", argument));
    deviation.settings().forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(environment.command(), classPath, words);
  }

  private void print(String text) {
    environment.out().print(text);
    environment.out().flush();
  }
}
