package dev.faultline.cli.command.find;

import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.tolerance.Cell;
import dev.faultline.campaign.tolerance.FaultToleranceTester;
import dev.faultline.campaign.tolerance.Row;
import dev.faultline.campaign.tolerance.ToleranceCampaign;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.ToleranceSummary;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code tolerates} command: tests a protocol inside and just beyond its fault budget. */
@Command(
    name = "tolerates",
    description = {
      "Tests a protocol just inside and just beyond its fault budget.",
      "Each assumption of the protocol gets a row, except the number of traitors.",
      "Safe means that no invariant was violated and all responses are consistent with a single",
      "copy of the service. Available is the share of operations that succeeded over all seeds;",
      "NO means that under some seed fewer than half succeeded although the protocol promises",
      "service, or that service never recovered. ? counts undecided seeds: the run hit a limit,",
      "or a check gave up. A violation inside the budget is a failure; one beyond it shows why",
      "the limit exists. For each violation, the smallest scenario found is written to a file."
    },
    footer = {
      "",
      "Examples:",
      "  faultline tolerates raft",
      "  faultline tolerates raft --nodes 3 --set system.config.heartbeat=20ms --seeds 200"
    })
public final class ToleratesCommand implements Callable<Integer> {
  private static final ShrinkLimits EFFORT = new ShrinkLimits(20_000, Duration.ofSeconds(8));
  private static final int MAX_NODES = 99;

  private final CliEnvironment environment;

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "PROTOCOL", description = "a protocol on the class path")
  private String protocol;

  @Option(names = "--nodes", paramLabel = "N", description = "the number of servers (default: 5)")
  private int nodes = 5;

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting of the system, the network and so on; can be repeated")
  private List<String> settings = List.of();

  @Option(names = "--seeds", paramLabel = "N", description = "seeds per condition (default: 20)")
  private int seeds = 20;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "conditions to test in parallel (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--shrink-runs",
      paramLabel = "N",
      description =
          "the maximum number of candidate scenarios to run per violation when shrinking (default: 20000)")
  private long shrinkRuns = EFFORT.runs();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/tolerates-<protocol>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "does not shrink violations, and writes no files")
  private boolean noFiles;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private ClassPathOption classPath;

  public ToleratesCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    require("--nodes", nodes, MAX_NODES);
    require("--seeds", seeds, 1_000_000);
    require("--jobs", jobs, 1000);
    require("--shrink-runs", shrinkRuns, Integer.MAX_VALUE);
    long began = System.nanoTime();
    Protocols protocols = classPath.protocols();
    FaultToleranceTester trials =
        new FaultToleranceTester(protocol, nodes, settings, protocols, seeds);
    Diagnostics diagnostics = trials.diagnostics();
    environment.report(diagnostics);
    environment.interruption().listen();
    ToleranceCampaign campaign = new ToleranceCampaign(environment, jobs, hangTimeout.duration());
    List<Row> rows = campaign.rows(trials);
    List<ToleranceCampaign.Example> examples =
        noFiles
            ? List.of()
            : campaign.examples(
                rows, protocols, environment.version(), EFFORT.withRuns(shrinkRuns));
    ToleranceSummary summary =
        new ToleranceSummary(
            trials.calm(),
            seeds,
            rows,
            trials.assumptions().size(),
            environment.isCancelled(),
            environment.ink());
    String verdict = verdict(rows, diagnostics);
    ResultPrinter printer =
        new ResultPrinter(environment, verbosity.in(environment))
            .summary(
                () -> summary.concise(verdict),
                () -> summary.verbose(verdict, protocol, System.nanoTime() - began));
    write(examples, rows, protocols, printer.next());
    printer.finish();
    return diagnostics.hasErrors() ? ExitCode.NOT_AS_EXPECTED : code(rows);
  }

  private void require(String option, long value, long most) {
    if (value < 1 || value > most) {
      throw new ParameterException(
          spec.commandLine(), option + ": expected a number from 1 to " + most + ", got " + value);
    }
  }

  private String verdict(List<Row> rows, Diagnostics diagnostics) {
    TerminalStyle ink = environment.ink();
    return switch (code(rows)) {
      case ExitCode.NOT_AS_EXPECTED -> ink.bad("BROKEN INSIDE ITS BUDGET");
      case ExitCode.UNDECIDED -> ink.doubtful("UNDECIDED");
      default ->
          diagnostics.hasErrors()
              ? ink.bad("AS DECLARED, but with errors")
              : ink.good("AS DECLARED");
    };
  }

  /** Writes the minimal scenarios and lists them: by default only those inside the budget. */
  private void write(
      List<ToleranceCampaign.Example> examples,
      List<Row> results,
      Protocols protocols,
      NextSteps next)
      throws IOException {
    boolean isVerbose = verbosity.in(environment) == Verbosity.VERBOSE;
    Path folder = out.resolve("tolerates-" + protocol);
    Rows rows = next.verbose();
    FailureReplayVerifier check = new FailureReplayVerifier(protocols, hangTimeout.duration());
    for (ToleranceCampaign.Example found : examples) {
      Path file = folder.resolve(found.fileName());
      ToleranceCampaign.Example example = found;
      Optional<String> problem = write(example, file, check);
      if (problem.isPresent() && example.minimal().isPresent()) {
        environment.warn(file + ": the shrunk scenario is discarded, because it " + problem.get());
        example = example.unshrunk();
        problem = write(example, file, check);
      }
      if (isVerbose) {
        rows.gap();
        rows.line(2, example.title() + ": " + example.violation().check());
        rows.line(4, example.violation().message());
        rows.line(4, problem.isPresent() ? file + " " + problem.get() : command(example, file));
      } else if (problem.isPresent()) {
        environment.warn(file + " " + problem.get());
      } else if (isInside(example, results)) {
        next.add("reproduce", command(example, file));
      }
    }
    if (!isVerbose && !examples.isEmpty()) {
      next.add("examples", folder.toString());
    }
  }

  private static boolean isInside(ToleranceCampaign.Example example, List<Row> rows) {
    return rows.stream()
        .flatMap(row -> row.inside().flatMap(Cell::counterexample).stream())
        .anyMatch(run -> run.scenario().equals(example.trial()));
  }

  /** Writes an example, and returns why its file does not reproduce the violation. */
  private Optional<String> write(
      ToleranceCampaign.Example example, Path file, FailureReplayVerifier check)
      throws IOException {
    environment
        .files()
        .write(
            file,
            text(example, command(example, file), check.protocols()),
            ChecksumComment.SCENARIO);
    return check.problem(file, example.violation().check());
  }

  private String command(ToleranceCampaign.Example example, Path file) {
    return environment.commandLine(
        classPath, example.minimal().isPresent() ? "replay" : "run", file);
  }

  private static String text(
      ToleranceCampaign.Example example, String command, Protocols protocols) {
    if (example.minimal().isPresent()) {
      return MinimalScenarioFormatter.of(example.minimal().get(), protocols, command);
    }
    String check = example.violation().check();
    Scenario trial =
        example
            .trial()
            .edited(draft -> {
              draft.about = example.title();
              draft.expect = new Expectation.Broken(Optional.of(check));
            });
    return "# Run it: " + command + "\n" + new ScenarioWriter(protocols).printBriefly(trial);
  }

  private int code(List<Row> rows) {
    List<Cell> inside = rows.stream().flatMap(row -> row.inside().stream()).toList();
    if (inside.stream().anyMatch(Cell::isBroken)) {
      return ExitCode.NOT_AS_EXPECTED;
    }
    boolean undecided = inside.stream().anyMatch(cell -> cell.undecided() > 0);
    return undecided || environment.isCancelled() ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED;
  }
}
