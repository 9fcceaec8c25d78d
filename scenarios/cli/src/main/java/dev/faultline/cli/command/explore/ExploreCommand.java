package dev.faultline.cli.command.explore;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.execution.ModelScopes;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.Explorer;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.output.record.ExplorationJson;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.ExplorationSummary;
import dev.faultline.output.terminal.FlawDescription;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.SearchProgress;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code explore} command: tries every order of events of a scenario within bounds. */
@Command(
    name = "explore",
    description = {
      "Tries every order of events of a small scenario, within bounds.",
      "It reports that no check is violated in any state, or a shortest counterexample. The bounds",
      "come from the scenario's section 'explore' and from the options, which override it. Without",
      "--from, at least one is required. The scenario's faults, rates and latencies are not used.",
      "It does not replace fuzz."
    },
    footer = {
      "",
      "Examples:",
      "  faultline explore my-protocol.yaml --classpath classes --operations 2 --crashes 1",
      "  faultline explore raft/calm --set system.nodes=3 --operations 0 \\",
      "      --timer 'election timeout=1' --slow-disks none --time 1m",
      "  faultline explore --from raft/flaw-r04-forgotten-vote --event 1650 --crashes 1 \\",
      "      --timer 'election timeout=1' --slow-disks none --may-crash n1"
    })
public final class ExploreCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Mixin private StartOptions start;

  @Mixin private BoundsOptions bounds;

  @Option(
      names = "--check",
      paramLabel = "NAME",
      split = ",",
      description = "evaluates only these of the scenario's checks, which takes fewer states")
  private List<String> checks = List.of();

  @Option(
      names = "--beyond-budget",
      description = "also searches a protocol whose safety depends on clocks or message delays")
  private boolean beyondBudget;

  @Mixin private LimitOptions limitOptions;

  @Mixin private HangTimeoutOption hangTimeout;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>-counterexample/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes nothing")
  private boolean noFiles;

  @Option(names = "--open", description = "opens the report of a counterexample in the browser")
  private boolean open;

  @Mixin private VerbosityOptions verbosity;

  @Spec private CommandSpec spec;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  public ExploreCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    BrowserLauncher.requireFiles(open, noFiles, spec);
    SearchLimits limits = limitOptions.limits();
    SelectedScenario selected =
        new SelectedScenario(environment, start.options(), hangTimeout.duration());
    environment.report(selected.inputDiagnostics());
    List<Diagnostic> found = new ArrayList<>();
    Scenario scenario =
        bounds.applyTo(
            start.scenario(
                environment, selected, beyondBudget, hangTimeout.duration(), found::add));
    Diagnostics ofStart = ScenarioDiagnostics.redacted(scenario, selected.protocols(), found);
    environment.report(ofStart);
    long began = System.nanoTime();
    Exploration exploration = explore(scenario, selected.protocols(), limits);
    Diagnostics all =
        selected.inputDiagnostics().and(ofStart.all()).and(exploration.diagnostics().all());
    return report(exploration, all, System.nanoTime() - began, selected.protocols());
  }

  private Exploration explore(Scenario scenario, Protocols protocols, SearchLimits limits) {
    environment.interruption().listen();
    try (SearchProgress progress =
        new SearchProgress(
            limits,
            environment.ink(),
            environment.interactive()
                ? Optional.empty()
                : Optional.of(CliEnvironment::printProgress),
            environment::isCancelled)) {
      return WatchdogTaskRunner.call(
          hangTimeout.duration(),
          watchdog ->
              new Explorer(scenario, protocols, beyondBudget, checks, watchdog)
                  .explore(limits, progress));
    } catch (NotExplorableException e) {
      throw new ScenarioException(start.options().scenario() + ": " + e.getMessage());
    }
  }

  private int report(
      Exploration exploration, Diagnostics diagnostics, long nanos, Protocols protocols) {
    List<Integer> codes =
        new ArrayList<>(
            List.of(diagnostics.hasErrors() ? ExitCode.NOT_AS_EXPECTED : code(exploration)));
    Verbosity detail = verbosity.in(environment);
    Optional<ModelScope> scope = ModelScopes.of(exploration.scenario(), protocols);
    ExplorationSummary summary =
        new ExplorationSummary(exploration, diagnostics, scope, environment.ink());
    if (!json && detail == Verbosity.VERBOSE) {
      environment.print(summary.verbose(nanos));
    }
    CounterexampleWriter writer =
        new CounterexampleWriter(environment, start.options().classPath(), protocols, out);
    NextSteps next = new NextSteps(environment.ink());
    Optional<Counterexample> written = exploration.counterexample().filter(any -> !noFiles);
    if (written.isPresent() && writer.writeScenario(written.get())) {
      codes.add(writer.writeRun(written.get(), next, open));
    } else if (written.isPresent()) {
      codes.add(ExitCode.INTERNAL_ERROR);
      written = Optional.empty();
    } else if (exploration.counterexample().isPresent()) {
      next.replay(protocols.secrets().redacted(commandWithFiles()), /* isNeeded= */ true);
    }
    if (json) {
      Optional<ExplorationJson.Stored> stored =
          written.map(found ->
              new ExplorationJson.Stored(writer.file(found), writer.command("run", found)));
      environment.print(
          ExplorationJson.of(
              exploration, diagnostics, scope, nanos, environment.version(), stored));
    } else if (detail == Verbosity.VERBOSE) {
      environment.print(next.verbose().toString());
    } else {
      SummaryLayout layout =
          summary
              .concise(each -> start.options().classPath().execution(each, protocols, false))
              .context(FlawDescription.of(exploration.scenario(), protocols));
      environment.print(next.addTo(layout).format(detail));
    }
    return ExitCode.mostSevere(codes);
  }

  /** Only a file holds a counterexample's steps, so this repeats the search and writes one. */
  private String commandWithFiles() {
    return ShellCommand.of(
        environment.command(),
        spec.root().commandLine().getParseResult().expandedArgs().stream()
            .filter(word -> !word.startsWith("--no-files"))
            .toList());
  }

  private static int code(Exploration exploration) {
    if (exploration.asExpected()) {
      return ExitCode.AS_EXPECTED;
    }
    return exploration.verdict() == Verdict.UNDECIDED
        ? ExitCode.UNDECIDED
        : ExitCode.NOT_AS_EXPECTED;
  }
}
