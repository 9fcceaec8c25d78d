package dev.faultline.cli.command.run;

import dev.faultline.campaign.HangException;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.output.record.PartialLogWriter;
import dev.faultline.output.record.ResultJson;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ForegroundRunner;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.TranslatedScenario;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.MainFigures;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.Lazy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one seed of a scenario, prints its result and writes its files. */
final class SingleSeedRunner {
  /**
   * The options of {@code run} that apply to each seed.
   *
   * @param runsOnce whether external processes get no further runs for the effects of faults,
   *     unless the scenario asks about those
   */
  record Settings(
      Duration hangTimeout,
      Path out,
      boolean noFiles,
      boolean trace,
      boolean opensReport,
      boolean json,
      boolean verify,
      boolean keepGoing,
      boolean runsOnce,
      Verbosity verbosity) {}

  private final CliEnvironment environment;
  private final ForegroundRunner runner;
  private final Settings settings;
  private final Optional<RunTestCases> cases;
  private final Consumer<CompletedRun> onRun;
  private boolean hasTestedRun;

  SingleSeedRunner(
      CliEnvironment environment,
      Settings settings,
      Optional<RunTestCases> cases,
      Consumer<CompletedRun> onRun) {
    this.onRun = onRun;
    this.cases = cases;
    this.environment = environment;
    this.runner = new ForegroundRunner(environment);
    this.settings = settings;
  }

  /**
   * Returns the exit code. Of several seeds, only the last is undecided for its {@linkplain
   * UntestedRuns faults not happening}, and only if they happened in no other.
   */
  int run(ScenarioOptions options, SelectedScenario selected, boolean isLastSeed) {
    boolean mayBeUntested =
        (hasTestedRun || !isLastSeed) && selected.scenario().expect() instanceof Expectation.Pass;
    Execution execution = selected.execution(settings.keepGoing());
    try (ParallelTasks tasks = new ParallelTasks()) {
      if (!settings.noFiles()) {
        ChartFiles.loadFonts(tasks);
      }
      return run(
          options, selected, mayBeUntested ? execution.allowingUntestedRuns() : execution, tasks);
    }
  }

  private int run(
      ScenarioOptions options,
      SelectedScenario selected,
      Execution execution,
      ParallelTasks tasks) {
    Optional<PartialLogWriter> logs = partialLogs(selected.scenario());
    RunResultPrinter printer =
        new RunResultPrinter(
            environment,
            settings.verbosity(),
            execution.protocols(),
            options.overrides().isEmpty() && !options.swarm());
    FirstRun first;
    try {
      first = execute(execution, logs, run -> printVerdict(run, printer));
    } catch (HangException stuck) {
      environment.report(selected.diagnostics());
      int code =
          new HungRunReporter(environment, execution.protocols(), options.classPath())
              .report(stuck, settings.noFiles() ? Optional.empty() : Optional.of(settings.out()));
      String message = execution.protocols().secrets().redacted(stuck.hang().describe());
      cases.ifPresent(all -> all.add(selected.scenario(), code, message));
      return code;
    }
    CompletedRun run = first.run();
    hasTestedRun |= UntestedRuns.reason(run.scenario(), run.result(), run.names()).isEmpty();
    String replay =
        ShellCommand.run(environment.command(), options, run.result().seed(), settings.keepGoing());
    Lazy<RunFolder.Contents> contents = new Lazy<>(() -> record(first, execution, replay));
    Lazy<Optional<ExplanationInput>> account =
        new Lazy<>(() ->
            settings.noFiles()
                ? RunRecorder.account(first, execution, environment)
                : contents.get().page().map(PageRun::account));
    if (settings.json()) {
      environment.print(ResultJson.of(run, environment.version(), replay));
      environment.report(run.diagnosticsBesideJson());
    } else {
      printer.evidence(run, account);
    }
    environment.listener().onFigures(() -> MainFigures.of(run));
    onRun.accept(run);
    List<Integer> codes = new ArrayList<>(List.of(ExitCode.of(run)));
    Rows findings = new Rows(environment.ink());
    if (settings.verify()) {
      codes.add(
          new RunDeterminismVerifier(environment, findings)
              .verify(execution, selected.file(), options, settings.keepGoing()));
    }
    NextSteps next = new NextSteps(environment.ink());
    if (!settings.noFiles()) {
      Optional<ChartFiles> charts = RunOutputFiles.startCharts(run, tasks);
      int code =
          new RunOutputFiles(environment, next, settings.opensReport())
              .write(contents.get(), charts, settings.out());
      codes.add(code);
      if (code == ExitCode.AS_EXPECTED && !contents.get().logs().isEmpty()) {
        logs.ifPresent(PartialLogWriter::delete);
      }
      if (code == ExitCode.AS_EXPECTED) {
        options.translated().ifPresent(scenario -> codes.add(write(scenario, next)));
      }
    }
    if (!settings.json()) {
      OutdatedReproducerHint.add(
          run.result(), environment, options.scenario(), options.classPath(), next);
      FlawScenarioHint.add(run, environment, next);
      next.replay(
          replay, /* isNeeded= */ run.result().verdict() != Verdict.PASS || !run.asExpected());
      printer.finish(run, findings, next);
    }
    int code = ExitCode.mostSevere(codes);
    cases.ifPresent(all -> all.add(run, account, replay, code, execution.protocols().secrets()));
    return code;
  }

  private int write(TranslatedScenario scenario, NextSteps next) {
    try {
      next.add("scenario", scenario.writeTo(settings.out(), environment.files()).toString());
      return ExitCode.AS_EXPECTED;
    } catch (IOException e) {
      environment.complain("faultline: " + FileErrors.explain(e));
      return ExitCode.INTERNAL_ERROR;
    }
  }

  private Optional<PartialLogWriter> partialLogs(Scenario scenario) {
    if (settings.noFiles() || !scenario.system().hasExternalProcesses()) {
      return Optional.empty();
    }
    return Optional.of(
        new PartialLogWriter(
            new RunFolder(settings.out(), scenario.name(), scenario.seed(), environment.files()),
            e ->
                environment.warn("cannot write the logs during the run: " + FileErrors.reason(e))));
  }

  private FirstRun execute(
      Execution execution, Optional<PartialLogWriter> logs, Consumer<CompletedRun> onVerdict) {
    if (!execution.scenario().system().hasExternalProcesses()) {
      return runner.runProtocol(
          "running",
          execution,
          settings.hangTimeout(),
          FirstRun.runner(!settings.noFiles(), 1),
          onVerdict);
    }
    try {
      return runner.runPrograms(
          execution,
          settings.hangTimeout(),
          logs,
          run -> {
            omitUnneededReruns(run);
            onVerdict.accept(run);
          });
    } catch (RuntimeException e) {
      logs.map(PartialLogWriter::folder)
          .filter(Files::exists)
          .ifPresent(folder -> environment.remark("the logs so far are in " + folder));
      throw e;
    }
  }

  private void omitUnneededReruns(CompletedRun run) {
    ServiceLevels levels = run.result().traffic().serviceLevels();
    if (settings.runsOnce()
        && levels.slo().availability().isEmpty()
        && levels.slo().latency().isEmpty()
        && run.scenario().thresholds().stream().noneMatch(ImpactThreshold.class::isInstance)) {
      levels.omitReruns();
    }
  }

  /** The first line of any other verdict also says how the run compares with one without faults. */
  private void printVerdict(CompletedRun run, RunResultPrinter printer) {
    if (!settings.json() && run.result().verdict() == Verdict.VIOLATION) {
      printer.verdict(run);
    } else {
      runner.announce(run);
    }
  }

  private RunFolder.Contents record(FirstRun run, Execution execution, String replay) {
    try (DelayedProgressBar bar = environment.startTask("recording")) {
      return RunRecorder.record(
          run, execution, settings.trace(), environment.version(), replay, bar);
    }
  }
}
