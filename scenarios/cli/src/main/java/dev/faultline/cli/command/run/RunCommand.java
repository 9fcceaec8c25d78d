package dev.faultline.cli.command.run;

import dev.faultline.campaign.HangException;
import dev.faultline.check.Verdict;
import dev.faultline.cli.record.PartialLogWriter;
import dev.faultline.cli.record.ResultJson;
import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.FamilyOptions;
import dev.faultline.cli.support.FileErrors;
import dev.faultline.cli.support.ForegroundRunner;
import dev.faultline.cli.support.HangTimeoutOption;
import dev.faultline.cli.support.OptimizingJvmLauncher;
import dev.faultline.cli.support.RealSystemPlugin;
import dev.faultline.cli.support.RunOptions;
import dev.faultline.cli.support.RunRecorder;
import dev.faultline.cli.support.ScenarioOptions;
import dev.faultline.cli.support.SelectedScenario;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.support.TranslatedScenario;
import dev.faultline.cli.terminal.ClientLoadWarnings;
import dev.faultline.cli.terminal.ClientSessionCountFormatter;
import dev.faultline.cli.terminal.DelayedProgressBar;
import dev.faultline.cli.terminal.MainFigures;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.RunSummaryFormatter;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.reports.ChartFiles;
import dev.faultline.reports.ParallelTasks;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.PluginLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code run} command: runs one scenario under one seed. */
@Command(
    name = "run",
    modelTransformer = FamilyOptions.class,
    description = "Runs a scenario, evaluates its checks and writes a report.",
    footer = {
      "",
      "Examples:",
      "  faultline run scenarios/library/raft/minority-partition.yaml",
      "  faultline run raft/minority-partition --seed 7 --set network.loss=2%% --no-files",
      "  faultline run raft/minority-partition --seed 7 --swarm",
      "  faultline run --bin ./my-node --workload broadcast --time-limit 20"
    })
public sealed class RunCommand implements Callable<Integer> permits TestCommand {

  private final CliEnvironment environment;
  private final ForegroundRunner runner;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SCENARIO",
      description = ScenarioOptions.SCENARIO_HELP)
  private @Nullable String firstArgument;

  /** With {@link FamilyOptions}, all arguments are those of the user's program. */
  @Parameters(index = "1..*", hidden = true)
  private List<String> otherArguments = List.of();

  @Mixin private RunOptions runOptions;

  @Option(
      names = "--test-count",
      paramLabel = "N",
      description =
          "runs up to N consecutive seeds, until one does not end as expected (default: 1)")
  private long testCount = 1;

  @Mixin private HangTimeoutOption hangTimeout;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/seed-<n>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes nothing")
  private boolean noFiles;

  @Option(
      names = "--trace",
      description = "writes the last steps to trace.jsonl even if there is no violation")
  private boolean trace;

  @Option(
      names = "--open",
      description = "opens report.html, or the page of --watch, in the browser")
  private boolean open;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  @Option(
      names = "--verify",
      description =
          "checks determinism: reruns in a differently configured JVM and compares every event")
  private boolean verify;

  @Option(names = "--keep-going", description = "continues after a violation")
  private boolean keepGoing;

  @Option(
      names = "--real",
      paramLabel = "DIR",
      description =
          "runs a scenario of kafka on the release of Kafka in DIR, and compares it with the model")
  private @Nullable Path real;

  @Mixin private WatchOption watch;

  @Spec private CommandSpec spec;

  public RunCommand(CliEnvironment environment) {
    this.environment = environment;
    this.runner = new ForegroundRunner(environment);
  }

  @Override
  public Integer call() throws IOException {
    checkOptions();
    List<String> arguments =
        Stream.concat(Stream.ofNullable(firstArgument), otherArguments.stream()).toList();
    Optional<TranslatedScenario> translated = FamilyOptions.read(spec, arguments);
    if (translated.isEmpty()) {
      return run(ScenarioOptions.of(onlyScenario(), runOptions));
    }
    environment.listener().onTranslatedScenario();
    try (TranslatedScenario scenario = translated.get()) {
      return run(ScenarioOptions.of(scenario, runOptions));
    }
  }

  private String onlyScenario() {
    if (firstArgument == null) {
      throw FamilyOptions.missingScenario(spec);
    }
    if (!otherArguments.isEmpty()) {
      throw new UnmatchedArgumentException(spec.commandLine(), otherArguments);
    }
    return firstArgument;
  }

  private int run(ScenarioOptions options) {
    SelectedScenario selected = new SelectedScenario(environment, options, hangTimeout.duration());
    if (real != null) {
      return runOnRealSystem(options, selected, real);
    }
    List<String> arguments = spec.root().commandLine().getParseResult().expandedArgs();
    OptimizingJvmLauncher.haltWithParentIfChild();
    return OptimizingJvmLauncher.delegate(environment, selected, arguments)
        .orElseGet(() -> runSeeds(options, selected));
  }

  private int runSeeds(ScenarioOptions options, SelectedScenario first) {
    int code = run(options, first);
    for (long i = 1; i < testCount && code == ExitCode.AS_EXPECTED; i++) {
      ScenarioOptions next = options.withSeed(first.scenario().seed() + i);
      environment.print("\n");
      code = run(next, new SelectedScenario(environment, next, hangTimeout.duration()));
    }
    return code;
  }

  private int run(ScenarioOptions options, SelectedScenario selected) {
    try (ParallelTasks tasks = new ParallelTasks()) {
      if (!noFiles) {
        ChartFiles.loadFonts(tasks);
      }
      return run(options, selected, tasks);
    }
  }

  private int run(ScenarioOptions options, SelectedScenario selected, ParallelTasks tasks) {
    Execution execution = selected.execution(keepGoing);
    Optional<PartialLogWriter> logs = partialLogs(selected.scenario());
    FirstRun first;
    try {
      first = execute(execution, logs);
    } catch (HangException stuck) {
      return new HungRunReporter(environment, execution.protocols(), options.classPath())
          .report(stuck, noFiles ? Optional.empty() : Optional.of(out));
    }
    CompletedRun run = first.run();
    String replay =
        ShellCommand.run(environment.command(), options, run.result().seed(), keepGoing);
    printResult(run, replay);
    environment.listener().onFigures(() -> MainFigures.of(run));
    List<Integer> codes = new ArrayList<>(List.of(ExitCode.of(run)));
    Rows rows = new Rows(environment.ink());
    if (verify) {
      codes.add(
          new RunDeterminismVerifier(environment, rows)
              .verify(execution, selected.file(), options, keepGoing));
    }
    if (!noFiles) {
      Optional<ChartFiles> charts = RunOutputFiles.startCharts(run, tasks);
      RunFolder.Contents contents = record(first, execution, replay);
      int code =
          new RunOutputFiles(environment, rows, open && !watch.isSet())
              .write(contents, charts, out);
      codes.add(code);
      if (code == ExitCode.AS_EXPECTED && !contents.logs().isEmpty()) {
        logs.ifPresent(PartialLogWriter::delete);
      }
      if (code == ExitCode.AS_EXPECTED) {
        options.translated().ifPresent(scenario -> codes.add(write(scenario, rows)));
      }
    }
    if (!json) {
      OutdatedReproducerHint.row(
          run.result(), environment, options.scenario(), options.classPath(), rows);
      environment.print(rows.whole("replay", replay).toString());
    }
    return ExitCode.mostSevere(codes);
  }

  private int write(TranslatedScenario scenario, Rows rows) {
    try {
      rows.whole("scenario", scenario.writeTo(out).toString());
      return ExitCode.AS_EXPECTED;
    } catch (IOException e) {
      environment.complain("faultline: " + FileErrors.explain(e));
      return ExitCode.INTERNAL_ERROR;
    }
  }

  private int runOnRealSystem(
      ScenarioOptions options, SelectedScenario selected, Path installation) {
    Scenario scenario = selected.scenario();
    List<RealSystemPlugin> plugins = PluginLoader.providers(RealSystemPlugin.class);
    RealSystemPlugin plugin =
        plugins.stream()
            .filter(each -> each.protocol().equals(scenario.system().protocol()))
            .findFirst()
            .orElseThrow(() ->
                new ParameterException(
                    spec.commandLine(),
                    "--real: expected a scenario of "
                        + plugins.stream()
                            .map(RealSystemPlugin::protocol)
                            .collect(Collectors.joining(" or "))
                        + ", got one of "
                        + scenario.system().protocol()));
    Execution model = selected.execution(keepGoing);
    int code =
        plugin.run(
            new RealSystemPlugin.Request(
                model.scenario(),
                model.protocols(),
                installation,
                noFiles ? Optional.empty() : Optional.of(out),
                hangTimeout.duration()),
            environment);
    String replay =
        ShellCommand.run(environment.command(), options, scenario.seed(), keepGoing)
            + " --real "
            + ShellCommand.quoted(installation.toString());
    environment.print(new Rows(environment.ink()).whole("replay", replay).toString());
    return code;
  }

  private Optional<PartialLogWriter> partialLogs(Scenario scenario) {
    if (noFiles || !scenario.system().hasExternalProcesses()) {
      return Optional.empty();
    }
    return Optional.of(
        new PartialLogWriter(
            new RunFolder(out, scenario.name(), scenario.seed()),
            e ->
                environment.warn("cannot write the logs during the run: " + FileErrors.reason(e))));
  }

  private FirstRun execute(Execution execution, Optional<PartialLogWriter> logs) {
    if (!execution.scenario().system().hasExternalProcesses()) {
      return runner.runProtocol(
          "running",
          execution,
          hangTimeout.duration(),
          FirstRun.runner(!noFiles, 1),
          this::printVerdict);
    }
    try {
      return runner.runPrograms(execution, hangTimeout.duration(), logs, this::printVerdict);
    } catch (RuntimeException e) {
      logs.map(PartialLogWriter::folder)
          .filter(Files::exists)
          .ifPresent(folder -> environment.remark("the logs so far are in " + folder));
      throw e;
    }
  }

  private void printVerdict(CompletedRun run) {
    if (printsVerdictEarly(run)) {
      environment.print(RunSummaryFormatter.verdict(run, environment.ink()));
    } else {
      runner.announce(run);
    }
  }

  /** The first line of any other verdict also says how the run compares with one without faults. */
  private boolean printsVerdictEarly(CompletedRun run) {
    return !json && run.result().verdict() == Verdict.VIOLATION;
  }

  private void checkOptions() {
    if (testCount < 1) {
      throw new ParameterException(
          spec.commandLine(), "--test-count: expected at least 1, got " + testCount);
    }
    if (testCount > 1 && (json || open || real != null)) {
      throw new ParameterException(
          spec.commandLine(), "--test-count cannot be combined with --json, --open or --real");
    }
    if (real != null && (json || verify || trace || open)) {
      throw new ParameterException(
          spec.commandLine(), "--real cannot be combined with --json, --verify, --trace or --open");
    }
    if (trace && noFiles) {
      throw new ParameterException(
          spec.commandLine(),
          "--trace cannot be combined with --no-files, because it writes a file");
    }
    if (open && noFiles) {
      throw new ParameterException(
          spec.commandLine(),
          "--open cannot be combined with --no-files, because it opens a written file");
    }
  }

  private RunFolder.Contents record(FirstRun run, Execution execution, String replay) {
    try (DelayedProgressBar bar = environment.startTask("recording")) {
      return RunRecorder.record(run, execution, trace, environment.version(), replay, bar);
    }
  }

  private void printResult(CompletedRun run, String replay) {
    if (json) {
      environment.print(ResultJson.of(run, environment.version(), replay));
      ClientSessionCountFormatter.warning(run.result()).ifPresent(environment::warn);
      ClientLoadWarnings.warning(run.result()).ifPresent(environment::warn);
    } else if (printsVerdictEarly(run)) {
      environment.print(RunSummaryFormatter.details(run, environment.ink()));
    } else {
      environment.print(RunSummaryFormatter.of(run, environment.ink()));
    }
  }
}
