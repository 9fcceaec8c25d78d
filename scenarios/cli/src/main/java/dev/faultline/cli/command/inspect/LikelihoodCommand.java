package dev.faultline.cli.command.inspect;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Budget;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Result;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.LikelihoodJson;
import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ParallelJobLimit;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.support.VirtualTimeConverter;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.LikelihoodSummary;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NodeNames;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code likelihood} command: finds the events that decided a failure. */
@Command(
    name = "likelihood",
    description = {
      "Finds the events that decided a failure, and the nearest passing run.",
      "It forks the run after many of its events, and counts the forks that fail too."
    },
    exitCodeList = {
      "0:the failure was analysed",
      "1:code hung or exited",
      "2:interrupted",
      "3:nondeterminism detected: the same seed gave a different run",
      "4:the scenario violates no check",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline likelihood raft/flaw-r40-late-sync",
      "  faultline likelihood faultline-out/my-scenario/latest --runs 10000"
    })
public final class LikelihoodCommand implements Callable<Integer> {
  private static final Budget DEFAULT_BUDGET = new Budget(3_000, 1_000_000);
  private static final Budget PROGRAM_BUDGET = new Budget(500, DEFAULT_BUDGET.events());

  private final CliEnvironment environment;

  @Spec private CommandSpec spec;

  @Mixin private ScenarioOptions options;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "stops the search after about N runs; at least 200. It lifts the limit on events (default: 3000, or 500 for programs, or after 1 million events)")
  private @Nullable Long runs;

  @Option(
      names = "--horizon",
      paramLabel = "T",
      converter = VirtualTimeConverter.class,
      description =
          "the virtual time by which a fork must fail (default: 500 ms or 10%% after the violation, whichever is later)")
  private @Nullable Duration horizon;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "forks to run in parallel; does not affect results (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Mixin private HangTimeoutOption hangTimeout;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/likelihood-seed-<n>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes nothing")
  private boolean noFiles;

  @Option(names = "--open", description = "opens report.html in the browser")
  private boolean open;

  @Mixin private VerbosityOptions verbosity;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  public LikelihoodCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    BrowserLauncher.requireFiles(open, noFiles, spec);
    if (jobs < 1) {
      throw badOption("--jobs: expected at least 1, got " + jobs);
    }
    if (runs != null && runs < Budget.LEAST_RUNS) {
      throw badOption("--runs: expected at least " + Budget.LEAST_RUNS + ", got " + runs);
    }
    SelectedScenario selected =
        new SelectedScenario(environment, options, file(), hangTimeout.duration());
    environment.report(selected.diagnosticsForInspection());
    environment.interruption().listen();
    Optional<Result> result;
    try (DelayedProgressBar bar = environment.startTask("forking")) {
      result = analysis(selected).of(selected.scenario(), Optional.ofNullable(horizon), bar);
    } catch (LikelihoodAnalysis.HorizonTooEarlyException early) {
      throw badOption("--horizon: " + early.getMessage());
    } catch (LikelihoodAnalysis.DivergedException diverged) {
      environment.complain("faultline: nondeterminism: " + diverged.getMessage());
      return ExitCode.NONDETERMINISM;
    }
    if (environment.isCancelled()) {
      environment.complain("faultline: " + options.scenario() + ": interrupted");
      return ExitCode.UNDECIDED;
    }
    if (result.isEmpty()) {
      environment.complain(
          "faultline: "
              + options.scenario()
              + ": violates no check, so there is nothing to analyse");
      return ExitCode.NOTHING_MATCHED;
    }
    if (horizon != null && result.get().horizon().isEmpty()) {
      environment.warn(
          "--horizon has no effect: it must be within the fault phase, and this check must be"
              + " decided by then; forks run to their end");
    }
    report(selected, result.get());
    return ExitCode.AS_EXPECTED;
  }

  /** Prefers the scenario with its rules in a failure's folder, so that faults are redrawn too. */
  private Path file() {
    Path found = environment.findScenario(options.scenario());
    Path generated = found.resolveSibling(RunFolder.GENERATED);
    return namesFolder() && !found.endsWith(RunFolder.SCENARIO) && Files.exists(generated)
        ? generated
        : found;
  }

  private boolean namesFolder() {
    return Files.isDirectory(Path.of(options.scenario()));
  }

  private ParameterException badOption(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private LikelihoodAnalysis analysis(SelectedScenario selected) {
    Scenario scenario = selected.scenario();
    Budget usual = scenario.system().hasExternalProcesses() ? PROGRAM_BUDGET : DEFAULT_BUDGET;
    return new LikelihoodAnalysis(
        selected.protocols(),
        new CancellableTasks(
            environment::isCancelled,
            ParallelJobLimit.apply(jobs, List.of(scenario), environment::warn),
            hangTimeout.duration(),
            CancellableTasks.SHORT_GRACE),
        runs == null ? usual : Budget.ofRuns(runs));
  }

  private void report(SelectedScenario selected, Result result) throws IOException {
    Scenario scenario = selected.scenario();
    Path folder =
        environment
            .files()
            .avoidingInputs(
                RunFolder.ofScenario(out, scenario.name())
                    .resolve("likelihood-seed-" + scenario.seed()));
    Optional<Path> passing =
        result
            .passing()
            .filter(found -> !noFiles)
            .map(found -> folder.resolve(CampaignFolder.PASSING));
    Optional<String> runPassing =
        passing.map(file -> environment.commandLine(options.classPath(), "run", file));
    if (!noFiles) {
      write(folder, selected, result, runPassing);
    }
    if (open) {
      BrowserLauncher.show(folder.resolve(ReportPage.FILE), environment);
    }
    if (json) {
      environment.print(LikelihoodJson.of(scenario.name(), result, passing, environment.version()));
      return;
    }
    ResultPrinter printer =
        new ResultPrinter(environment, verbosity.in(environment))
            .summary(
                () -> LikelihoodSummary.concise(result, names(selected, result), environment.ink()),
                () -> LikelihoodSummary.of(result, environment.ink()));
    NextSteps next = printer.next();
    if (namesFolder()) {
      next.add("scenario", selected.file().toString());
    }
    if (!noFiles) {
      next.add("report", folder.resolve(ReportPage.FILE).toString());
    }
    runPassing.ifPresent(command -> next.add("passing run", command));
    printer.finish();
  }

  private static NodeNames names(SelectedScenario selected, Result result) {
    return selected.execution(false).completed(result.failure()).names();
  }

  private void write(
      Path folder, SelectedScenario selected, Result result, Optional<String> runPassing)
      throws IOException {
    Scenario scenario = selected.scenario();
    String replay =
        ShellCommand.run(
            environment.command(),
            options,
            selected.file().endsWith(RunFolder.GENERATED)
                ? selected.file().toString()
                : options.scenario(),
            scenario.seed(),
            false);
    Execution execution = new Execution(scenario, selected.protocols(), false);
    PackedRun page =
        WatchdogTaskRunner.call(
            hangTimeout.duration(),
            listener ->
                PackedRun.ofFinding(
                    ReportPageDataAssembler.of(
                        execution.withListener(listener).record(Progress.NONE),
                        environment.version(),
                        replay),
                    1));
    try {
      environment
          .files()
          .writeFolder(
              folder,
              fresh -> {
                ReportPage.write(
                    fresh.resolve(ReportPage.FILE),
                    scenario.name(),
                    List.of(page.with(result.likelihood(), runPassing, Optional.empty())));
                if (result.passing().isPresent()) {
                  Files.writeString(
                      fresh.resolve(CampaignFolder.PASSING),
                      new ScenarioWriter(selected.protocols())
                          .print(result.passing().get(), Optional.empty()));
                }
              });
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(out, e);
    }
  }
}
