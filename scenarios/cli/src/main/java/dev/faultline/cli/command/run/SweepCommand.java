package dev.faultline.cli.command.run;

import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.cli.shard.ShardManifest;
import dev.faultline.cli.shard.ShardManifestSet;
import dev.faultline.cli.shard.ShardOption;
import dev.faultline.cli.shard.ShardOutputWriter;
import dev.faultline.cli.shard.ShardableCommand;
import dev.faultline.cli.shard.WorkShard;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.LeaderDifferenceFinder;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.output.record.FolderLock;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ParallelJobLimit;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.sweep.CodeDigest;
import dev.faultline.output.sweep.ConciseSweepSummary;
import dev.faultline.output.sweep.SweepFolder;
import dev.faultline.output.sweep.SweepJson;
import dev.faultline.output.sweep.SweepReport;
import dev.faultline.output.sweep.SweepSummary;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Protocols;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepDiagnostics;
import dev.faultline.sweep.SweepResult;
import dev.faultline.sweep.SweepRunner;
import dev.faultline.sweep.SweepStore;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code sweep} command: runs a scenario over a grid of settings. */
@Command(
    name = "sweep",
    description = {
      "Runs a scenario over a grid of settings and ranks the results.",
      "Every combination of values runs with the same seeds; without --vary, the scenario runs",
      "unchanged. For each series, such as a policy, the summary says where all checks hold: up",
      "to which load, or from how many servers. A violated invariant exits with 1. So does a",
      "missed gate, except with --vary, where it marks a limit. An undecided run or Ctrl-C exits",
      "with 2. Repeat the command to resume, optionally with more values or seeds."
    },
    footer = {
      "",
      "Examples:",
      "  faultline sweep balancer/hundred-servers --vary system.config.policy=random,round-robin,p2c",
      "  faultline sweep balancer/hundred-servers --vary system.config.policy=random,p2c \\",
      "      --vary workload.rate=100/s..900/s:9 --seeds 10",
      "  faultline sweep raft/leader-crashes --vary system.config.electionTimeout=150ms..300ms,1s..2s",
      "  faultline sweep raft/leader-crashes --seeds 20"
    })
public final class SweepCommand implements Callable<Integer>, ShardableCommand {
  private static final int MAX_JOBS = 1000;
  private static final int MAX_WARNINGS = 5;

  /**
   * How long a sweep waits before it prints progress into a pipe. Scripts often merge stdout and
   * stderr, so a short sweep should print only its result.
   */
  private static final Duration PROGRESS_DELAY = Duration.ofSeconds(10);

  private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);
  private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

  private final CliEnvironment environment;
  private final Optional<RemoteExecutionCluster> cluster;

  @Spec private CommandSpec spec;
  @Mixin private SweepOptions options;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "runs to execute in parallel; does not affect results (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/sweep-<settings>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes no files and reuses no earlier results")
  private boolean noFiles;

  @Option(
      names = "--open",
      description = "opens the report, or the page of --watch, in the browser")
  private boolean open;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  @Option(
      names = "--fail-on-miss",
      description = "exits with 1 when any run misses a gate, also with --vary; for CI")
  private boolean failOnMiss;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private ShardOption shardOption;

  @Mixin WatchOption watch;

  private Diagnostics beforeRuns = Diagnostics.NONE;

  /** Creates the command, which executes its runs on the cluster if there is one. */
  public SweepCommand(CliEnvironment environment, Optional<RemoteExecutionCluster> cluster) {
    this.environment = environment;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws IOException {
    validateLimits();
    if (cluster.isPresent()) {
      shardOption.refuseOnCluster();
    }
    Optional<WorkShard> shard = shardOption.shard();
    Protocols protocols = options.protocols();
    String code = codeDigest();
    List<Diagnostic> ofInput = new ArrayList<>();
    Sweep sweep = options.sweep(environment, protocols, code, out, ofInput::add);
    jobs =
        ParallelJobLimit.apply(
            jobs, sweep.points().stream().map(Point::scenario).toList(), environment::warn);
    announce(SweepDiagnostics.beforeRuns(sweep, protocols, ofInput));
    if (shard.isPresent()) {
      ShardManifest.Plan plan =
          new ShardManifest.Plan(
              environment.version(),
              shardOption.sharedCommand(true),
              code,
              SweepShards.digest(sweep));
      return runShard(sweep, protocols, plan, shard.get());
    }
    if (cluster.isEmpty()) {
      return runAll(sweep, protocols, Optional.empty());
    }
    cluster.get().connect(options.classPath());
    int exitCode = runAll(sweep, protocols, Optional.empty());
    cluster.get().rethrow();
    return exitCode;
  }

  private int runShard(Sweep sweep, Protocols protocols, ShardManifest.Plan plan, WorkShard shard)
      throws IOException {
    try (ShardOutputWriter writer = new ShardOutputWriter(out, plan, shard, environment.files())) {
      writer.checkpoint(List.of());
      environment.interruption().listen();
      SweepRunner runner =
          new SweepRunner(protocols, new SweepFolder(writer.folder(), environment.files()), log());
      List<Sweep.Run> range = shard.slice(sweep.runs());
      long done = runner.runRange(sweep, range, jobs, hangTimeout.duration());
      environment.print(SweepShards.summary(shard, sweep, done, range.size()));
      Optional<ShardManifest.Problem> problem =
          SweepShards.problem(runner, done == range.size(), this::replay);
      return writer.finish(
          List.of(), problem, environment, options.classPath().appendedTo(List.of()));
    }
  }

  @Override
  public int merge(ShardManifestSet parts) throws IOException {
    validateLimits();
    Protocols protocols = options.protocols();
    parts.requireCode(codeDigest());
    List<Diagnostic> ofInput = new ArrayList<>();
    Sweep sweep = options.sweep(environment, protocols, parts.plan().code(), out, ofInput::add);
    List<SweepFolder> shards = SweepShards.folders(parts, sweep);
    announce(SweepDiagnostics.beforeRuns(sweep, protocols, ofInput));
    List<Integer> codes = new ArrayList<>(parts.reportProblems(environment));
    codes.add(runAll(sweep, protocols, Optional.of(shards)));
    return ExitCode.mostSevere(codes);
  }

  /** A sweep can take hours, so what is known before it does not wait for its summary. */
  private void announce(Diagnostics known) {
    beforeRuns = known;
    known.all().stream()
        .filter(each -> isAnnounced(known.policy().severity(each)))
        .sorted(Comparator.comparing(known.policy()::severity))
        .collect(Collectors.groupingBy(Diagnostic::id, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(sameId -> new Diagnostics(sameId, known.policy()).lines())
        .flatMap(lines -> AbbreviatedLists.lines(lines, MAX_WARNINGS, line -> line).stream())
        .forEach(environment::remark);
  }

  private boolean isAnnounced(Severity severity) {
    return switch (verbosity.in(environment)) {
      case QUIET -> severity == Severity.ERROR;
      case NORMAL -> json || severity != Severity.NOTE;
      case VERBOSE -> true;
    };
  }

  private void validateLimits() {
    if (jobs < 1 || jobs > MAX_JOBS) {
      throw new ParameterException(
          spec.commandLine(), "--jobs: expected a number from 1 to " + MAX_JOBS + ", got " + jobs);
    }
    hangTimeout.duration();
    BrowserLauncher.requireFiles(open, noFiles, spec);
  }

  private String codeDigest() throws IOException {
    return CodeDigest.of(environment.version(), options.classPath().path(), out);
  }

  private SweepProgressReporter log() {
    return switch (verbosity.in(environment)) {
      case QUIET -> new SweepProgressReporter(environment, NEVER, NEVER);
      case NORMAL -> new SweepProgressReporter(environment, PROGRESS_DELAY, PROGRESS_INTERVAL);
      case VERBOSE ->
          new SweepProgressReporter(
              environment, json ? PROGRESS_DELAY : Duration.ZERO, Duration.ZERO);
    };
  }

  /** Runs the sweep, or takes its runs from the folders of its shards, and reports it. */
  private int runAll(Sweep sweep, Protocols protocols, Optional<List<SweepFolder>> shards)
      throws IOException {
    Optional<SweepFolder> folder =
        noFiles ? Optional.empty() : Optional.of(new SweepFolder(out, sweep, environment.files()));
    SweepProgressReporter log = log();
    SweepRunner runner =
        new SweepRunner(protocols, folder.isPresent() ? folder.get() : SweepStore.NONE, log);
    Optional<FolderLock> lock =
        folder.isPresent() ? Optional.of(lock(folder.get())) : Optional.empty();
    try {
      environment.interruption().listen();
      List<Integer> codes = new ArrayList<>();
      SweepResult result;
      if (shards.isPresent()) {
        folder.orElseThrow().addAll(sweep, shards.get());
        result = runner.merge(sweep, jobs, hangTimeout.duration());
      } else if (cluster.isPresent()) {
        codes.addAll(
            new ClusterSweepRunner(environment, sweep, runner, log, folder, this::replay)
                .run(cluster.get(), protocols, hangTimeout.duration()));
        result = runner.merge(sweep, jobs, hangTimeout.duration());
      } else {
        result = runner.run(sweep, jobs, hangTimeout.duration());
      }
      SweepReport report =
          new SweepReport(
              result,
              environment.version(),
              options.command(environment.command()),
              this::replay,
              protocols,
              beforeRuns,
              SweepDiagnostics.afterRuns(result, protocols, leaders(protocols)));
      report(report, runner, folder);
      runner.rethrow();
      codes.add(
          runner.unended().isPresent() || report.diagnostics().hasErrors()
              ? ExitCode.NOT_AS_EXPECTED
              : code(result));
      return ExitCode.mostSevere(codes);
    } catch (IOException e) {
      throw FileErrors.cannotWrite(folder.map(SweepFolder::path).orElse(out), e);
    } finally {
      if (lock.isPresent()) {
        lock.get().close();
      }
    }
  }

  private LeaderDifferenceFinder leaders(Protocols protocols) {
    UnchangedRecording recording =
        new UnchangedRecording(environment, protocols, hangTimeout.duration());
    return new LeaderDifferenceFinder(() -> recording.run(options.scenario()));
  }

  private static FolderLock lock(SweepFolder folder) throws IOException {
    try {
      return folder.lock();
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(folder.path(), e);
    }
  }

  private void report(SweepReport report, SweepRunner runner, Optional<SweepFolder> folder)
      throws IOException {
    environment.listener().onFigures(() -> SweepSummary.mainFigures(report.result()));
    ResultPrinter printer = new ResultPrinter(environment, verbosity.in(environment));
    if (json) {
      environment.print(SweepJson.of(report));
    } else {
      printer.summary(
          () -> conciseSummary(report),
          () -> SweepSummary.of(report, environment.ink(), failsOnMiss()).toString());
    }
    if (folder.isPresent()) {
      write(report, runner, folder.get(), printer.next());
    }
    if (!json) {
      printer.finish();
    }
    folder.ifPresent(written -> environment.listener().onFolder(written.path()));
    runner
        .unended()
        .ifPresent(stuck ->
            environment.complain(
                "faultline: "
                    + FuzzFailureFormatter.of(stuck.hang()).strip()
                    + "\n\n  replay  "
                    + replay(stuck.run())));
  }

  private SummaryLayout conciseSummary(SweepReport report) {
    return ConciseSweepSummary.of(
        report,
        environment.ink(),
        failsOnMiss(),
        seeds -> options.commandWithSeeds(environment.command(), report.result().sweep(), seeds));
  }

  /** Writes the files, and adds the steps that lead to them. */
  private void write(SweepReport report, SweepRunner runner, SweepFolder folder, NextSteps steps)
      throws IOException {
    Rows rows = steps.verbose();
    if (runner.reused() > 0) {
      rows.row("reused", NumberFormats.count(runner.reused(), "run") + " from before");
    }
    if (environment.isCancelled()) {
      rows.row("interrupted", "repeat the command to resume");
      steps.addToConcise("resume", "repeat the command");
    }
    Optional<Path> chart = folder.write(report, environment::complain);
    Path page = folder.writePage(report, failsOnMiss());
    if (open && !watch.isSet()) {
      BrowserLauncher.show(page, environment);
    }
    chart
        .map(Path::toString)
        .ifPresent(path -> {
          rows.whole("picture", path);
          steps.addToConcise("chart", path);
        });
    folder.goodput().ifPresent(picture -> rows.whole("over time", picture.toString()));
    rows.row("own figures", folder.figures().stream().map(Path::toString).toList());
    rows.whole("files", folder.path().toString());
    steps.addToConcise("report", page.toString());
  }

  private String replay(Sweep.Run run) {
    return options.replay(environment.command(), run);
  }

  /** Without {@code --vary} there is no limit to find, so a miss is a failure. */
  private boolean failsOnMiss() {
    return failOnMiss || !options.varies();
  }

  private int code(SweepResult result) {
    if (result.hasUnexpected(CheckStatus.BROKEN)) {
      return ExitCode.NOT_AS_EXPECTED;
    }
    if (failsOnMiss() && result.failures() > 0) {
      if (!failOnMiss && verbosity.in(environment) != Verbosity.QUIET) {
        environment.remark(
            "note: without --vary, a miss exits with 1; to leave a gate out, list it in skipChecks");
      }
      return ExitCode.NOT_AS_EXPECTED;
    }
    return result.isComplete() && !result.hasUnexpected(CheckStatus.UNDECIDED)
        ? ExitCode.AS_EXPECTED
        : ExitCode.UNDECIDED;
  }
}
