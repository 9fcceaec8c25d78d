package dev.faultline.cli.command.find;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.score.BaseScenarioFinder;
import dev.faultline.campaign.score.BaseScenarios;
import dev.faultline.campaign.score.DefaultFuzzScorer;
import dev.faultline.campaign.score.DefaultPlan;
import dev.faultline.campaign.score.DefaultScore;
import dev.faultline.campaign.score.FlawDetectionScorer;
import dev.faultline.campaign.score.Score;
import dev.faultline.campaign.score.ScoreCommandOptions;
import dev.faultline.campaign.score.ScoreJson;
import dev.faultline.campaign.score.ScorePlan;
import dev.faultline.campaign.score.ScoreTable;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.ScenarioFinder;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.ScoreSummary;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code score} command: measures how quickly fuzzing finds known bugs. */
@Command(
    name = "score",
    description = {
      "Measures how quickly fuzzing finds the known bugs of a protocol.",
      "It first runs the default campaign, which is fuzz on an ordinary scenario. It then runs",
      "targeted campaigns: a bug whose library scenario has a fuzz section is searched for with",
      "those settings. Half of the bug-free protocol's seeds use the targeted settings",
      "that it tolerates."
    },
    exitCodeList = {
      "0:no missed bug and no false alarm",
      "1:a false alarm, or a campaign missed a bug under the settings that the bug needs",
      "2:interrupted",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline score raft --short",
      "  faultline score raft --default-only",
      "  faultline score raft --flaws R01,R04 --strategies random,pct --clean-seeds 0",
      "  faultline score raft --out scores"
    })
public final class ScoreCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PROTOCOL",
      defaultValue = "raft",
      description = "the protocol to score (default: raft)")
  private String protocol;

  @Option(
      names = "--flaws",
      paramLabel = "ID",
      split = ",",
      description = "only these bugs (default: all that the protocol lists)")
  private List<String> flaws = List.of();

  @Option(
      names = "--strategies",
      paramLabel = "NAME",
      split = ",",
      description = "only these: random, pct, coverage (default: all; --short: random)")
  private List<Search> strategies = List.of();

  @Option(
      names = "--campaigns",
      paramLabel = "N",
      description =
          "campaigns per strategy and bug (default: 20, and 5 default campaigns; --short:"
              + " 3, and 1)")
  private @Nullable Integer campaigns;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "the maximum number of seeds per campaign (default: 2000; --short: 300 in the default campaign)")
  private @Nullable Integer seeds;

  @Option(
      names = "--clean-seeds",
      paramLabel = "N",
      description =
          "seeds to run without a bug, to count false alarms (default: 20000; --short: 1000)")
  private @Nullable Integer cleanSeeds;

  @Option(
      names = "--history-seeds",
      paramLabel = "N",
      description =
          "seeds of each default campaign that are also judged without the protocol's invariants,"
              + " at most --seeds (default: 500; --short: 0)")
  private @Nullable Integer historySeeds;

  @Option(
      names = "--base-seed",
      paramLabel = "N",
      description =
          "the first seed (default: 1000000; --short: 1); seeds below 1000000 are for"
              + " tuning, and a table that uses them says so")
  private @Nullable Long baseSeed;

  @Option(names = "--default-only", description = "runs only the default campaign")
  private boolean defaultOnly;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "campaigns to run in parallel (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--short",
      description = "a quick run for CI: few campaigns and seeds, and no shrinking")
  private boolean brief;

  @Option(names = "--no-shrink", description = "does not shrink failures to count their steps")
  private boolean noShrink;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes DIR/PROTOCOL.md and DIR/PROTOCOL.json")
  private @Nullable Path out;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private ClassPathOption classPath;

  public ScoreCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    Protocols protocols = classPath.protocols();
    Protocol<?> scored = protocols.guarded(protocol);
    BaseScenarioFinder bases =
        new BaseScenarioFinder(new ScenarioFinder(environment.library()).files(), protocols);
    BaseScenarios own = bases.of(protocol);
    ScoreCommandOptions request =
        new ScoreCommandOptions(
            protocol,
            flaws,
            strategies,
            campaigns,
            seeds,
            cleanSeeds,
            historySeeds,
            baseSeed,
            jobs,
            brief,
            defaultOnly,
            noShrink);
    ScorePlan plan = request.plan(scored, own);
    DefaultPlan ordinary = request.defaultPlan(scored, bases.ordinary(protocol));
    if (out != null) {
      // Fail now rather than after hours of work.
      Files.createDirectories(out);
    }
    BooleanSupplier interruption = environment::isCancelled;
    environment.interruption().listen();
    DefaultScore first;
    try (DelayedProgressBar bar = environment.startTask("default campaign")) {
      first =
          new DefaultFuzzScorer(
                  ordinary,
                  () -> new Swarm(protocols).withoutWatchdog()::draw,
                  new SeedRunner(protocols),
                  interruption)
              .score(bar);
    }
    Score score;
    try (DelayedProgressBar bar = environment.startTask("scoring")) {
      score =
          new FlawDetectionScorer(
                  plan,
                  new Swarm(protocols)::draw,
                  new SeedRunner(protocols),
                  request.shrinking(protocols, environment.version(), interruption),
                  interruption)
              .score(bar);
    }
    boolean complete = !interruption.getAsBoolean();
    boolean isWanting = first.isWanting(flaw -> own.profile(flaw).isPresent()) || score.isWanting();
    publish(first, score, isWanting, complete);
    if (isWanting) {
      return ExitCode.NOT_AS_EXPECTED;
    }
    return complete ? ExitCode.AS_EXPECTED : ExitCode.UNDECIDED;
  }

  /** Prints the score. If it is complete, also writes it to the output folder, if there is one. */
  private void publish(DefaultScore first, Score score, boolean isWanting, boolean complete)
      throws IOException {
    String version = environment.version();
    String table = ScoreTable.of(first, score, version, command(), machine());
    String data = ScoreJson.of(first, score, version, command(), machine());
    ResultPrinter printer = new ResultPrinter(environment, verbosity.in(environment));
    if (json) {
      environment.print(data);
    } else {
      printer.summary(
          () -> {
            SummaryLayout layout =
                new ScoreSummary(first, score, environment.ink()).layout(isWanting, complete);
            return complete && out != null
                ? layout.next("Report", out.resolve(protocol + ".md").toString())
                : layout;
          },
          () -> table);
    }
    if (!complete) {
      environment.complain(
          "faultline: interrupted: the score covers only the completed work"
              + (out == null ? "" : "; " + out + " is unchanged"));
    } else if (out != null) {
      environment.files().update(out.resolve(protocol + ".md"), table);
      environment.files().update(out.resolve(protocol + ".json"), data);
    }
    printer.finish();
  }

  /** Returns the command line as typed, which reproduces the table. */
  private String command() {
    return ShellCommand.of(
        environment.command(), spec.commandLine().getParent().getParseResult().originalArgs());
  }

  private static String machine() {
    return String.format(
        Locale.ROOT,
        "%s %s, %d processors, JDK %d",
        System.getProperty("os.name"),
        System.getProperty("os.arch"),
        Runtime.getRuntime().availableProcessors(),
        Runtime.version().feature());
  }
}
