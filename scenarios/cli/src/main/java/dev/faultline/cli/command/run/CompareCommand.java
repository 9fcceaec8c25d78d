package dev.faultline.cli.command.run;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.check.Verdict;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.comparison.ComparedScenarios;
import dev.faultline.comparison.ComparedScenarios.Loaded;
import dev.faultline.comparison.ComparisonAsSweep;
import dev.faultline.comparison.Measures;
import dev.faultline.comparison.RankedFigure;
import dev.faultline.comparison.SharedComparisonConditions;
import dev.faultline.comparison.Side;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.LeaderDifferenceFinder;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.record.ComparisonJson;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.SeedConverter;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.ComparisonSummary;
import dev.faultline.output.terminal.ConciseComparisonSummary;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.MainFigures;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.Charts;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code compare} command: runs several systems under the same faults and load. */
@Command(
    name = "compare",
    description = {
      "Compares several systems under the same faults and load.",
      "All runs have the seed, duration, workload and faults that the first scenario states, and",
      "keep their own system, network, disk, clocks, checks and expectation. Each is the run that",
      "'run --keep-going' gives with these settings, so a fault on a role such as 'leader' hits",
      "the server that has the role in that run.",
      "Latency covers only successful operations, so a system that abandons slow ones looks",
      "faster. One seed is one sample, so the first line names a winner only for a large",
      "difference, and the last is a command for more seeds.",
      "A run that does different work, such as other steps or service times, is marked, and no",
      "winner is named."
    },
    footer = {
      "",
      "Examples:",
      "  faultline compare raft/leader-crashes --with system.config.heartbeat=20ms",
      "  faultline compare primary-backup/synchronous primary-backup/asynchronous --seed 7",
      "  faultline compare raft/calm --with disk.sync=5ms --with 'disk.sync=5ms network.loss=2%%'"
    })
public final class CompareCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  private final List<FirstRun> firstRuns = new ArrayList<>();

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "SCENARIO",
      description =
          "scenario files, recorded runs, or names of library scenarios; the first supplies"
              + " the faults and the load")
  private List<String> scenarios;

  @Option(
      names = "--with",
      paramLabel = "SETTINGS",
      description =
          "adds a variant of the first scenario with one or more PATH=VALUE, separated by"
              + " spaces; can be repeated. Changing system.protocol resets expect, and"
              + " drops the settings and checks that the new protocol rejects, with a"
              + " warning. A saga's steps are kept,"
              + " and a protocol that cannot run them is rejected")
  private List<String> variants = List.of();

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = SeedConverter.class,
      description = "the seed of all runs (default: the first scenario's)")
  private @Nullable Long seed;

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting of every scenario; can be repeated")
  private List<String> settings = List.of();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/comparison-seed-<n>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes nothing")
  private boolean noFiles;

  @Option(
      names = "--open",
      description = "opens report.html, or the page of --watch, in the browser")
  private boolean open;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private ClassPathOption classPath;

  @Mixin WatchOption watch;

  public CompareCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    int count = scenarios.size() + variants.size();
    if (count < 2 || count > Charts.MOST_COMPARED) {
      throw new ParameterException(
          spec.commandLine(),
          "expected 2 to " + Charts.MOST_COMPARED + " scenarios and variants, got " + count);
    }
    BrowserLauncher.requireFiles(open, noFiles, spec);
    Protocols protocols = classPath.protocols();
    SequencedMap<String, Loaded> compared =
        new ComparedScenarios(environment::findScenario, protocols)
            .load(scenarios, settings, variants, Optional.ofNullable(seed));
    environment.interruption().listen();
    List<String> notes = new ArrayList<>();
    List<Side> sides = run(compared, notes, protocols);
    if (sides.isEmpty()) {
      environment.complain("faultline: interrupted before anything could be compared");
      return ExitCode.UNDECIDED;
    }
    String command = command(sides);
    String result = ComparisonJson.of(sides, Optional.empty(), environment.version(), command);
    environment.listener().onFigures(() -> MainFigures.of(sides));
    ResultPrinter printer = new ResultPrinter(environment, verbosity.in(environment));
    if (json) {
      printJson(sides, result);
      return finish(sides, result, protocols, printer.next());
    }
    printer.summary(
        () -> conciseSummary(sides, environment.ink()),
        () -> ComparisonSummary.of(sides, notes, environment.ink()));
    int code = finish(sides, result, protocols, printer.next());
    printer.next().replay(command, false);
    addOwnExpectations(printer.next(), sides);
    if (sides.size() == count && verbosity.in(environment) == Verbosity.NORMAL) {
      addMoreSeeds(printer.next(), sides, protocols);
    }
    printer.finish();
    return code;
  }

  private String command(List<Side> sides) {
    return ShellCommand.of(environment.command(), classPath, words(seed(sides), variants));
  }

  private void printJson(List<Side> sides, String result) {
    environment.print(result);
    for (Side side : sides) {
      side.run()
          .diagnosticsBesideJson()
          .lines()
          .forEach(line -> environment.remark(side.name() + ": " + line));
    }
  }

  private SummaryLayout conciseSummary(List<Side> sides, TerminalStyle ink) {
    // The name of a variant already says how it differs.
    List<String> notes =
        sides.stream()
            .limit(scenarios.size())
            .flatMap(side -> ownSections(sides.getFirst(), side).stream())
            .toList();
    return ConciseComparisonSummary.of(sides, scenarios.size() + variants.size(), notes, ink);
  }

  /** A variant inherits {@code expect}, so one that removes the expected violation fails. */
  private void addOwnExpectations(NextSteps steps, List<Side> sides) {
    List<String> amended = new ArrayList<>(variants);
    for (int i = 0; scenarios.size() + i < sides.size(); i++) {
      CompletedRun run = sides.get(scenarios.size() + i).run();
      if (run.result().verdict() == Verdict.PASS
          && !run.scenario().expect().metBy(run.result())
          && ComparedScenarios.settingsOf(variants.get(i)).stream()
              .noneMatch(setting -> setting.startsWith("expect"))) {
        amended.set(i, variants.get(i) + " expect=pass");
      }
    }
    if (!amended.equals(variants)) {
      steps.add(
          "expect a pass",
          ShellCommand.of(environment.command(), classPath, words(seed(sides), amended)));
    }
  }

  /** Adds a sweep of the same scenarios, or else this comparison under another seed. */
  private void addMoreSeeds(NextSteps steps, List<Side> sides, Protocols protocols) {
    List<String> variations =
        scenarios.size() > 1
            ? List.of()
            : new ComparisonAsSweep(protocols)
                .variations(
                    environment.findScenario(scenarios.getFirst()),
                    settings,
                    variants,
                    sides.stream().map(side -> side.run().scenario()).toList());
    if (variations.isEmpty()) {
      long next = Math.max(0, seed(sides) + 1);
      steps.addToConcise(
          "next seed", ShellCommand.of(environment.command(), classPath, words(next, variants)));
      return;
    }
    List<String> words = new ArrayList<>(List.of("sweep", scenarios.getFirst()));
    settings.forEach(each -> words.addAll(List.of("--set", each)));
    variations.forEach(each -> words.addAll(List.of("--vary", each)));
    words.addAll(List.of("--seeds", Integer.toString(RankedFigure.SUGGESTED_SEEDS)));
    steps.addToConcise("more seeds", ShellCommand.of(environment.command(), classPath, words));
  }

  private static Optional<Path> page(Path folder) {
    return Optional.of(folder.resolve(ReportPage.FILE)).filter(Files::exists);
  }

  private static long seed(List<Side> sides) {
    return sides.getFirst().run().result().seed();
  }

  private static Optional<String> ownSections(Side first, Side side) {
    List<String> own =
        SharedComparisonConditions.ownSections(first.run().scenario(), side.run().scenario());
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(side.name() + ": its own " + String.join(", ", own));
  }

  private List<Side> run(
      SequencedMap<String, Loaded> compared, List<String> notes, Protocols protocols) {
    List<Side> sides = new ArrayList<>();
    LeaderDifferenceFinder leaders = LeaderDifferenceFinder.NONE;
    for (Map.Entry<String, Loaded> entry : compared.entrySet()) {
      String name = entry.getKey();
      Optional<FirstRun> finished = run(name, entry.getValue(), protocols);
      if (finished.isEmpty()) {
        if (sides.isEmpty()) {
          break;
        }
        notes.add(name + ": not run; interrupted");
        continue;
      }
      CompletedRun first = sides.isEmpty() ? finished.get().run() : sides.getFirst().run();
      if (sides.isEmpty() && first.scenario().isStored()) {
        leaders = new LeaderDifferenceFinder(() -> unchanged(first, protocols));
      }
      firstRuns.add(leaders.diagnose(finished.get()));
      CompletedRun run = firstRuns.getLast().run();
      sides.add(new Side(name, run, Measures.of(run, protocols)).comparedWith(first, protocols));
      ownSections(sides.getFirst(), sides.getLast()).ifPresent(notes::add);
    }
    return sides;
  }

  private Optional<CompletedRun> unchanged(CompletedRun first, Protocols protocols) {
    return seed == null && settings.isEmpty()
        ? Optional.of(first)
        : new UnchangedRecording(environment, protocols, hangTimeout.duration())
            .run(scenarios.getFirst());
  }

  /** Runs one scenario; returns empty if the user interrupted it. */
  private Optional<FirstRun> run(String name, Loaded loaded, Protocols protocols) {
    Scenario scenario = loaded.scenario();
    Diagnostics known =
        ScenarioDiagnostics.of(scenario, protocols, loaded.diagnostics())
            .and(ScenarioDiagnostics.ofOverrides(scenario, settings));
    Execution execution = classPath.execution(scenario, protocols, true).withDiagnostics(known);
    FirstRun.Runner runner = FirstRun.runner(!noFiles, scenarios.size() + variants.size());
    CancellableTasks tasks =
        new CancellableTasks(
            environment::isCancelled, 1, hangTimeout.duration(), CancellableTasks.SHORT_GRACE);
    try (DelayedProgressBar bar = environment.startTask("running " + name)) {
      return tasks.one(listener -> runner.run(execution.withListener(listener), bar));
    }
  }

  /** Writes the comparison's files and returns the exit code. */
  private int finish(List<Side> sides, String result, Protocols protocols, NextSteps steps) {
    List<Integer> codes = new ArrayList<>();
    sides.forEach(side -> codes.add(ExitCode.of(side.run())));
    if (sides.size() < scenarios.size() + variants.size()) {
      codes.add(ExitCode.UNDECIDED);
    }
    if (!noFiles) {
      CompletedRun first = sides.getFirst().run();
      Path folder =
          RunFolder.ofScenario(out, first.scenario().name())
              .resolve("comparison-seed-" + first.result().seed());
      codes.add(
          new ComparisonOutputFiles(
                  environment,
                  classPath,
                  protocols,
                  conciseSummary(sides, TerminalStyle.PAGE),
                  List.of(),
                  command(sides),
                  steps.verbose(),
                  written -> announce(written, steps))
              .write(
                  folder,
                  title(sides),
                  sides,
                  firstRuns,
                  sides.stream().map(Side::name).toList(),
                  result));
    }
    return ExitCode.mostSevere(codes);
  }

  private void announce(Path folder, NextSteps steps) {
    page(folder)
        .ifPresentOrElse(
            page -> steps.addToConcise("report", page.toString()),
            () -> steps.addToConcise("files", folder.toString()));
    if (open && !watch.isSet()) {
      page(folder).ifPresent(page -> BrowserLauncher.show(page, environment));
    }
  }

  /** Joins the names of the runs, dropping the first run's name where it prefixes another. */
  private static String title(List<Side> sides) {
    String stem = sides.getFirst().name() + "-";
    return sides.stream()
        .map(Side::name)
        .map(name -> name.startsWith(stem) ? name.substring(stem.length()) : name)
        .collect(Collectors.joining(" · "));
  }

  private List<String> words(long runSeed, List<String> withs) {
    List<String> words = new ArrayList<>(List.of("compare"));
    words.addAll(scenarios);
    words.addAll(List.of("--seed", Long.toString(runSeed)));
    settings.forEach(each -> words.addAll(List.of("--set", each)));
    withs.forEach(each -> words.addAll(List.of("--with", each)));
    return words;
  }
}
