package dev.faultline.cli.command.run;

import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FamilyOptions;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.JUnitXmlFile;
import dev.faultline.output.support.OptimizingJvmLauncher;
import dev.faultline.output.support.RealSystemPlugin;
import dev.faultline.output.support.RunOptions;
import dev.faultline.output.support.ScenarioFolder;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.TranslatedScenario;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.simulation.loading.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Function;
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

/** The {@code run} command: runs one scenario, or a batch of several. */
@Command(
    name = "run",
    modelTransformer = FamilyOptions.class,
    description = {
      "Runs a scenario, evaluates its checks and writes a report.",
      "Several scenarios or a folder run in parallel, and give the most severe exit code."
    },
    footer = {
      "",
      "Examples:",
      "  faultline run raft/minority-partition",
      "  faultline run my-scenario.yaml --verbose",
      "  faultline run my-scenarios/ --junit-xml run.xml",
      "  faultline run raft/minority-partition --seed 7 --set network.loss=2%% --no-files",
      "  faultline run --bin ./my-node --workload broadcast --time-limit 20"
    })
public sealed class RunCommand implements Callable<Integer> permits TestCommand {

  private final CliEnvironment environment;

  /** With {@link FamilyOptions}, all arguments are those of the user's program. */
  @Parameters(
      arity = "0..*",
      paramLabel = "SCENARIO",
      description = ScenarioOptions.SCENARIO_HELP + ";%nseveral of these, or a folder of scenarios")
  private List<String> arguments = List.of();

  @Mixin private RunOptions runOptions;

  @Option(
      names = "--test-count",
      paramLabel = "N",
      description =
          "runs up to N consecutive seeds, until one does not end as expected (default: 1)")
  private long testCount = 1;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "scenarios to run in parallel; does not affect results (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(names = "--batch", description = "reports a single scenario as it reports several")
  private boolean batch;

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

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "also writes a JUnit XML report, with a test case for each seed")
  private @Nullable Path junitXml;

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

  @Mixin private VerbosityOptions verbosity;

  @Mixin private WatchOption watch;

  @Spec private CommandSpec spec;

  public RunCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    checkOptions();
    Optional<TranslatedScenario> translated = FamilyOptions.read(spec, arguments);
    if (translated.isEmpty()) {
      return runFiles();
    }
    environment.listener().onTranslatedScenario();
    try (TranslatedScenario scenario = translated.get()) {
      if (batch) {
        throw new ParameterException(
            spec.commandLine(), "--batch needs a scenario file or a folder");
      }
      return run(ScenarioOptions.of(scenario, runOptions));
    }
  }

  private int runFiles() throws IOException {
    if (arguments.isEmpty()) {
      throw FamilyOptions.missingScenario(spec);
    }
    boolean isBatch =
        batch || arguments.size() > 1 || ScenarioFolder.of(arguments.getFirst(), out).isPresent();
    if (isBatch && (watch.isSet() || open || real != null)) {
      throw new ParameterException(
          spec.commandLine(),
          "--watch, --open and --real take one scenario, not several or a folder");
    }
    List<String> program = FamilyOptions.programOverrides(spec, arguments, environment);
    ScenarioOptions first = ScenarioOptions.of(arguments.getFirst(), runOptions);
    List<String> overrides = Stream.concat(program.stream(), first.overrides().stream()).toList();
    if (!isBatch) {
      return run(first.withOverrides(overrides));
    }
    // A bad class path is reported once, and not for each scenario.
    first.classPath().protocols();
    return runBatch(argument -> ScenarioOptions.of(argument, runOptions).withOverrides(overrides));
  }

  private int runBatch(Function<String, ScenarioOptions> options) throws IOException {
    BatchLoader loader = new BatchLoader(environment, options, hangTimeout.duration(), out);
    Optional<JUnitXmlFile> report = report();
    if (report.isPresent()) {
      report.get().prepare();
    }
    List<BatchLoader.Entry> entries = loader.load(arguments);
    BatchReporter reporter =
        new BatchReporter(
            environment,
            verbosity.in(environment),
            json,
            entries.stream().map(BatchLoader.Entry::argument).toList());
    BatchRunner runner =
        new BatchRunner(
            environment,
            (own, entry, cases, onRun) ->
                runSeeds(
                    own,
                    entry.options(),
                    entry.selected(),
                    new SingleSeedRunner(own, settings(entry.out()), Optional.of(cases), onRun)));
    List<BatchResult> results = runner.run(entries, jobs, reporter::line);
    int code = ExitCode.mostSevere(results.stream().map(BatchResult::code).toList());
    try {
      reporter.finish(results, loader.skipped(), code);
    } finally {
      if (report.isPresent()) {
        report.get().write(JUnitXml.ofSuites(results.stream().map(BatchResult::suite).toList()));
      }
    }
    return code;
  }

  private Optional<JUnitXmlFile> report() {
    return Optional.ofNullable(junitXml).map(file -> new JUnitXmlFile(file, environment.files()));
  }

  private int run(ScenarioOptions options) throws IOException {
    Optional<JUnitXmlFile> report = report();
    SelectedScenario selected = new SelectedScenario(environment, options, hangTimeout.duration());
    if (real != null) {
      return runOnRealSystem(options, selected, real);
    }
    List<String> words = spec.root().commandLine().getParseResult().expandedArgs();
    OptimizingJvmLauncher.haltWithParentIfChild();
    OptionalInt delegated = OptimizingJvmLauncher.delegate(environment, selected, words);
    if (delegated.isPresent()) {
      return delegated.getAsInt();
    }
    if (report.isPresent()) {
      report.get().prepare();
    }
    Optional<RunTestCases> cases = report.map(file -> new RunTestCases());
    int code =
        runSeeds(
            environment,
            options,
            selected,
            new SingleSeedRunner(environment, settings(out), cases, run -> {}));
    if (report.isPresent()) {
      report.get().write(cases.orElseThrow().xml());
    }
    return code;
  }

  private SingleSeedRunner.Settings settings(Path root) {
    return new SingleSeedRunner.Settings(
        hangTimeout.duration(),
        root,
        noFiles,
        trace,
        open && !watch.isSet(),
        json,
        verify,
        keepGoing,
        this instanceof TestCommand && !json,
        verbosity.in(environment));
  }

  private int runSeeds(
      CliEnvironment own,
      ScenarioOptions options,
      SelectedScenario first,
      SingleSeedRunner runner) {
    Optional<ScenarioOptions> failing = first.withFailingSeed(own);
    if (failing.isPresent()) {
      return runner.run(
          failing.get(),
          new SelectedScenario(own, failing.get(), first.file(), hangTimeout.duration()),
          true);
    }
    int code = runner.run(options, first, testCount == 1);
    for (long i = 1; i < testCount && code == ExitCode.AS_EXPECTED; i++) {
      ScenarioOptions next = options.withSeed(first.scenario().seed() + i);
      own.print(verbosity.in(own) == Verbosity.QUIET ? "" : "\n");
      code =
          runner.run(
              next, new SelectedScenario(own, next, hangTimeout.duration()), i == testCount - 1);
    }
    return code;
  }

  private int runOnRealSystem(
      ScenarioOptions options, SelectedScenario selected, Path installation) {
    Scenario scenario = selected.scenario();
    ScheduleSupport.refuseToMeasure(scenario, "--real");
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
    String replay =
        ShellCommand.run(environment.command(), options, scenario.seed(), keepGoing)
            + " --real "
            + ShellCommand.quoted(installation.toString());
    return plugin.run(
        new RealSystemPlugin.Request(
            scenario,
            selected.protocols(),
            selected.diagnostics(),
            installation,
            noFiles ? Optional.empty() : Optional.of(out),
            hangTimeout.duration(),
            verbosity.in(environment),
            replay),
        environment);
  }

  private void checkOptions() {
    if (testCount < 1) {
      throw new ParameterException(
          spec.commandLine(), "--test-count: expected at least 1, got " + testCount);
    }
    if (jobs < 1) {
      throw new ParameterException(spec.commandLine(), "--jobs: expected at least 1, got " + jobs);
    }
    if (testCount > 1 && (json || open || real != null)) {
      throw new ParameterException(
          spec.commandLine(), "--test-count cannot be combined with --json, --open or --real");
    }
    if (real != null && (json || verify || trace || open || junitXml != null)) {
      throw new ParameterException(
          spec.commandLine(),
          "--real cannot be combined with --json, --junit-xml, --verify, --trace or --open");
    }
    if (trace && noFiles) {
      throw new ParameterException(
          spec.commandLine(),
          "--trace cannot be combined with --no-files, because it writes a file");
    }
    BrowserLauncher.requireFiles(open, noFiles, spec);
  }
}
