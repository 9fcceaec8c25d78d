package dev.faultline.cli.command.find;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.ShrinkSummary;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code shrink} command: minimizes a failing scenario. */
@Command(
    name = "shrink",
    description = {
      "Shrinks a failure to a minimal scenario that violates the same check.",
      "If a minimal scenario no longer reaches its failure, the failure is searched for again."
    },
    exitCodeList = {
      "0:a shrunk scenario was written",
      "1:code hung or exited",
      "2:interrupted",
      "3:the shrunk scenario does not reproduce the failure, and was not written",
      "4:the scenario violates no check",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline shrink raft/flaw-r04-forgotten-vote",
      "  faultline shrink faultline-out/my-scenario/seed-7 --shrink-runs 100000"
    })
public final class ShrinkCommand implements Callable<Integer> {
  private static final String LOST_ROLES =
      "the faults name nodes, because no "
          + RunFolder.GENERATED
          + " beside the recording gives its run. The file may pass without a fix once another node leads; shrink the scenario that was run instead";

  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private ShrinkOptions shrinkOptions;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description =
          "the file to write (default: minimal.yaml, in the failure's folder if it has one;"
              + " <scenario>-minimal.yaml if that is the input, was edited or has another failure)")
  private @Nullable Path out;

  public ShrinkCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    ShrinkLimits effort = shrinkOptions.effort();
    SelectedScenario selected = new SelectedScenario(environment, options, hangTimeout.duration());
    environment.report(selected.inputDiagnostics());
    tryOut(out != null ? out : MinimalScenarioPath.usual(selected));
    if (out != null) {
      environment
          .files()
          .requireReplaceable(environment.folder().resolve(out), ChecksumComment.SCENARIO);
    }
    environment.interruption().listen();
    Shrinker shrinker =
        new Shrinker(selected.protocols(), environment.version(), effort)
            .until(environment::isCancelled);
    Scenario input = origin(selected, shrinker).orElse(selected.scenario());
    Optional<ShrinkResult> found = shrink(input, shrinker);
    if (found.isEmpty()) {
      return nothingFound(selected);
    }
    ShrinkResult minimal = found.get();
    if (out != null) {
      MinimalScenarioPath.requireNoOtherFailure(out, selected, minimal, environment);
    }
    Path file = out != null ? out : MinimalScenarioPath.of(selected, minimal, environment);
    String replay = environment.commandLine(options.classPath(), "replay", file);
    Optional<String> resume =
        minimal.isCutShort()
            ? Optional.of(environment.commandLine(options.classPath(), "shrink", file))
            : Optional.empty();
    Path destination = environment.folder().resolve(file);
    List<String> caveats = lostRoles(input, minimal) ? List.of(LOST_ROLES) : List.of();
    String text =
        MinimalScenarioFormatter.of(minimal, selected.protocols(), replay, resume, caveats);
    Optional<String> problem = replayProblem(text, destination, minimal, selected);
    if (problem.isPresent()) {
      return notReproduced(problem.get(), selected);
    }
    environment.files().write(destination, text, ChecksumComment.SCENARIO);
    caveats.forEach(environment::warn);
    boolean interrupted = minimal.isCutShort() && environment.isCancelled();
    TerminalStyle ink = environment.ink();
    new ResultPrinter(environment, verbosity.in(environment))
        .summary(
            () ->
                ShrinkSummary.concise(
                    minimal, failure(minimal, selected), replay, resume, interrupted, ink),
            () -> ShrinkSummary.of(minimal, file, replay, resume, interrupted, ink))
        .finish();
    return interrupted ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED;
  }

  private FailureSummary failure(ShrinkResult minimal, SelectedScenario selected) {
    Execution execution = new Execution(minimal.scenario(), selected.protocols(), false);
    FirstRun run = new FirstRun(execution.completed(minimal.result()), Optional.empty());
    return RunRecorder.failure(run, execution, environment);
  }

  /** Runs the text from a temporary file, because the destination may be the only reproduction. */
  private Optional<String> replayProblem(
      String text, Path destination, ShrinkResult minimal, SelectedScenario selected)
      throws IOException {
    Path draft = destination.resolveSibling(".shrink-" + ProcessHandle.current().pid() + ".yaml");
    try {
      AtomicFileWriter.write(draft, text);
      return new FailureReplayVerifier(selected.protocols(), hangTimeout.duration())
          .problem(draft, minimal.result());
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private int notReproduced(String problem, SelectedScenario selected) {
    environment.complain(
        "faultline: "
            + options.scenario()
            + ": the shrunk scenario was not written, because it "
            + problem
            + "; to run the original: "
            + ShellCommand.run(environment.command(), options, selected.scenario().seed(), false));
    return ExitCode.NONDETERMINISM;
  }

  /** Checks that the output can be written before the long search starts. */
  private void tryOut(Path file) throws IOException {
    try {
      AtomicFileWriter.tryOut(environment.folder().resolve(file));
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(file, e);
    }
  }

  /** A shrunk scenario is a recording only if it is large, and then has kept its roles. */
  private static boolean lostRoles(Scenario input, ShrinkResult minimal) {
    return minimal.hasOnlyFewerFaults()
        && minimal.after().faults() > 0
        && input.recorded().isPresent()
        && input.found().isEmpty();
  }

  /** Returns the scenario beside the recording of a missed gate, if it gives the same run. */
  private Optional<Scenario> origin(SelectedScenario selected, Shrinker shrinker) {
    Scenario recording = selected.scenario();
    Path file = selected.file().resolveSibling(RunFolder.GENERATED);
    if (recording.recorded().isEmpty() || !Files.exists(file)) {
      return Optional.empty();
    }
    Scenario origin;
    try {
      origin = new ScenarioLoader(selected.protocols()).load(file, options.overrides());
    } catch (ScenarioException unusable) {
      return Optional.empty();
    }
    return watched(
            listener -> shrinker.withListener(listener).isOriginOfMissedGate(origin, recording))
        .filter(isOrigin -> isOrigin)
        .map(any -> origin);
  }

  private Optional<ShrinkResult> shrink(Scenario scenario, Shrinker shrinker) {
    try (DelayedProgressBar bar = environment.startTask("shrinking")) {
      return watched(listener -> shrinker.withListener(listener).shrink(scenario, bar))
          .flatMap(minimal -> minimal);
    }
  }

  /** Does work whose runs may hang; returns empty if it was interrupted. */
  private <T> Optional<T> watched(Function<SimulationStartListener, T> work) {
    CancellableTasks tasks =
        new CancellableTasks(
            environment::isCancelled, 1, hangTimeout.duration(), CancellableTasks.LONG_GRACE);
    try {
      return tasks.one(work);
    } catch (HangException hang) {
      environment.complain(
          "faultline: " + options.scenario() + " was not shrunk: a candidate run hung");
      throw hang;
    }
  }

  private int nothingFound(SelectedScenario selected) {
    boolean interrupted = environment.isCancelled();
    environment.complain(
        "faultline: "
            + options.scenario()
            + ": "
            + (interrupted ? "interrupted before anything smaller was found" : nothing(selected)));
    return interrupted ? ExitCode.UNDECIDED : ExitCode.NOTHING_MATCHED;
  }

  private static String nothing(SelectedScenario selected) {
    return selected.scenario().found().isPresent()
        ? "no longer violates a check, even with the other seeds and timings that were tried"
        : "violates no check, so there is nothing to shrink";
  }
}
