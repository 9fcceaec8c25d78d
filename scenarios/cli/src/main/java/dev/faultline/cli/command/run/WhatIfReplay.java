package dev.faultline.cli.command.run;

import dev.faultline.cli.record.ComparisonJson;
import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.ForegroundRunner;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.CounterfactualSummary;
import dev.faultline.cli.terminal.DelayedProgressBar;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.WorkloadMismatchFormatter;
import dev.faultline.comparison.LeaderDifferenceFinder;
import dev.faultline.comparison.Side;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstDifference;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScheduleSupport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reruns a recorded run with changed settings. The operations and faults stay the same, as do the
 * random draws that the change does not affect.
 */
record WhatIfReplay(
    CliEnvironment environment,
    ClassPathOption classPath,
    Protocols protocols,
    WhatIfOptions whatIf,
    Duration hangTimeout) {

  /**
   * Runs the modified scenario and prints it next to the recorded run.
   *
   * @param argument the recorded run as the user typed it
   * @param file its scenario
   * @return the exit code of the modified run
   */
  int show(String argument, Path file, FirstRun unchanged) {
    CompletedRun recorded = unchanged.run();
    List<Diagnostic> ofInput = new ArrayList<>();
    Scenario changed =
        new ScenarioLoader(protocols).reportingTo(ofInput::add).load(file, whatIf.settings);
    ScheduleSupport.refuseToMeasure(changed, "a what-if replay");
    if (changed.equals(recorded.scenario())) {
      throw new ScenarioException(
          "--set "
              + String.join(" --set ", whatIf.settings)
              + ": the recorded run already has this value");
    }
    ofInput.addAll(ScenarioDiagnostics.ofOverrides(changed, whatIf.settings));
    Execution execution =
        classPath
            .execution(changed, protocols, recorded.keepGoing())
            .withDiagnostics(ScenarioDiagnostics.of(changed, protocols, ofInput));
    FirstRun replayed =
        new ForegroundRunner(environment)
            .run("replaying with the change", execution, hangTimeout, whatIf.runner());
    FirstRun withChange =
        LeaderDifferenceFinder.between(recorded.result(), replayed.run().result())
            .map(replayed::with)
            .orElse(replayed);
    CompletedRun modified = withChange.run();
    Optional<FirstDifference> firstDifference = firstDifference(recorded, changed);
    List<Side> sides =
        List.of(
            new Side(CounterfactualSummary.WAS, recorded),
            new Side(CounterfactualSummary.WOULD, modified).comparedWith(recorded, protocols));
    String command = command(argument);
    String json = ComparisonJson.of(sides, firstDifference, environment.version(), command);
    environment.print(
        whatIf.json
            ? json
            : CounterfactualSummary.of(
                recorded, modified, whatIf.settings, firstDifference, environment.ink()));
    if (whatIf.json) {
      environment.report(modified.diagnosticsBesideJson());
    }
    List<Side> labelled =
        List.of(
            new Side(CounterfactualSummary.RECORDED, recorded),
            new Side(CounterfactualSummary.MODIFIED, modified).comparedWith(recorded, protocols));
    Rows rows = new Rows(environment.ink());
    rows.sentences("not the same", WorkloadMismatchFormatter.of(labelled));
    int written =
        whatIf.noFiles
            ? ExitCode.AS_EXPECTED
            : write(labelled, List.of(unchanged, withChange), json, rows);
    if (!whatIf.json) {
      environment.print(rows.whole("replay", command).toString());
    }
    return ExitCode.mostSevere(List.of(ExitCode.of(modified), written));
  }

  private Optional<FirstDifference> firstDifference(CompletedRun recorded, Scenario changed) {
    try (DelayedProgressBar bar = environment.startTask("comparing")) {
      bar.at(0);
      return FirstDifference.between(recorded.scenario(), changed, recorded.keepGoing(), protocols);
    }
  }

  private int write(List<Side> labelled, List<FirstRun> runs, String json, Rows rows) {
    CompletedRun recorded = labelled.getFirst().run();
    List<String> folderNames = List.of(CounterfactualSummary.WAS, CounterfactualSummary.WOULD);
    Path folder =
        RunFolder.ofScenario(whatIf.out(), recorded.scenario().name())
            .resolve("what-if-seed-" + recorded.result().seed());
    String title = recorded.scenario().name() + ", " + String.join(", ", whatIf.settings);
    return new ComparisonOutputFiles(environment, classPath, protocols, rows)
        .write(folder, title, labelled, runs, folderNames, json);
  }

  private String command(String argument) {
    List<String> words = new ArrayList<>(List.of("replay", argument));
    whatIf.settings.forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(environment.command(), classPath, words);
  }
}
