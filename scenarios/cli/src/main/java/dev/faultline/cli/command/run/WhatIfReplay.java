package dev.faultline.cli.command.run;

import dev.faultline.comparison.Side;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstDifference;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.LeaderDifferenceFinder;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.record.ComparisonJson;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ForegroundRunner;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.CounterfactualSummary;
import dev.faultline.output.terminal.CounterfactualTable;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.output.terminal.WorkloadMismatchFormatter;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.Lazy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reruns a recorded run with changed settings. The operations and faults stay the same, as do the
 * random draws that the change does not affect.
 */
record WhatIfReplay(
    CliEnvironment environment,
    ClassPathOption classPath,
    Protocols protocols,
    WhatIfOptions whatIf,
    Verbosity verbosity,
    Duration hangTimeout) {
  private static final String MISMATCH = "not the same";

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
        new LeaderDifferenceFinder(() -> Optional.of(recorded)).diagnose(replayed);
    CompletedRun modified = withChange.run();
    Optional<FirstDifference> firstDifference = firstDifference(recorded, changed);
    List<Side> sides =
        List.of(
            new Side(CounterfactualSummary.WAS, recorded),
            new Side(CounterfactualSummary.WOULD, modified).comparedWith(recorded, protocols));
    String command = command(argument);
    String json = ComparisonJson.of(sides, firstDifference, environment.version(), command);

    List<Side> labelled =
        List.of(
            new Side(CounterfactualSummary.RECORDED, recorded),
            new Side(CounterfactualSummary.MODIFIED, modified).comparedWith(recorded, protocols));
    List<String> mismatches = WorkloadMismatchFormatter.of(labelled);
    Supplier<FailureSummary> failure =
        new Lazy<>(() -> RunRecorder.failure(withChange, execution, environment));
    Function<TerminalStyle, SummaryLayout> concise =
        ink ->
            CounterfactualSummary.concise(recorded, modified, whatIf.settings, failure, ink)
                .evidence(rows -> rows.sentences(MISMATCH, mismatches));
    ResultPrinter printer = new ResultPrinter(environment, verbosity);
    if (whatIf.json) {
      environment.print(json);
      environment.report(modified.diagnosticsBesideJson());
    } else {
      printer.summary(
          () -> concise.apply(environment.ink()),
          () ->
              CounterfactualSummary.of(
                  recorded, modified, whatIf.settings, firstDifference, environment.ink()));
    }
    NextSteps next = printer.next();
    next.verbose().sentences(MISMATCH, mismatches);
    int written =
        whatIf.noFiles
            ? ExitCode.AS_EXPECTED
            : write(
                labelled,
                List.of(unchanged, withChange),
                json,
                concise.apply(TerminalStyle.PAGE),
                command,
                next);
    if (!whatIf.json) {
      next.replay(command, /* isNeeded= */ !modified.asExpected());
      printer.finish();
    }
    return ExitCode.mostSevere(List.of(ExitCode.of(modified), written));
  }

  private Optional<FirstDifference> firstDifference(CompletedRun recorded, Scenario changed) {
    try (DelayedProgressBar bar = environment.startTask("comparing")) {
      bar.at(0);
      return FirstDifference.between(recorded.scenario(), changed, recorded.keepGoing(), protocols);
    }
  }

  private int write(
      List<Side> labelled,
      List<FirstRun> runs,
      String json,
      SummaryLayout summary,
      String command,
      NextSteps next) {
    CompletedRun recorded = labelled.getFirst().run();
    List<String> folderNames = List.of(CounterfactualSummary.WAS, CounterfactualSummary.WOULD);
    Path folder =
        RunFolder.ofScenario(whatIf.out(), recorded.scenario().name())
            .resolve("what-if-seed-" + recorded.result().seed());
    String title = recorded.scenario().name() + ", " + String.join(", ", whatIf.settings);
    return new ComparisonOutputFiles(
            environment,
            classPath,
            protocols,
            summary,
            List.of(new CounterfactualTable(recorded, labelled.getLast().run()).forPage()),
            command,
            next.verbose(),
            written -> present(written.resolve(ReportPage.FILE), next))
        .write(folder, title, labelled, runs, folderNames, json);
  }

  /** The verbose summary lists the folder instead. There is no page if the memory ran out. */
  private void present(Path page, NextSteps next) {
    if (!Files.exists(page)) {
      return;
    }
    if (verbosity != Verbosity.VERBOSE) {
      next.add("report", page.toString());
    }
    if (whatIf.open) {
      BrowserLauncher.show(page, environment);
    }
  }

  private String command(String argument) {
    List<String> words = new ArrayList<>(List.of("replay", argument));
    whatIf.settings.forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(environment.command(), classPath, words);
  }
}
