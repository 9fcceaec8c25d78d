package dev.faultline.cli.command.find;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Budget;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin.DefaultLimits;
import dev.faultline.cli.shard.ShardOption;
import dev.faultline.cli.shard.WorkShard;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.output.fuzz.SeedsOption;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.TimeLimitConverter;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Share;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code fuzz}. Accessors throw {@link IllegalArgumentException} for bad values. */
final class FuzzOptions {
  private static final Path DEFAULT_OUT = Path.of("faultline-out");
  private static final String DEFAULT_SEEDS = "1000";
  private static final long DEFAULT_PROGRAM_SEEDS = 100;
  private static final String DEFAULT_MAX_UNDECIDED = FuzzPlan.DEFAULT_MAX_UNDECIDED.toString();

  @Parameters(
      arity = "0..*",
      paramLabel = "SCENARIO",
      description = "scenario files, or names of library scenarios")
  List<String> scenarios = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N|A..B",
      description =
          "the number of seeds per scenario, or an inclusive range (default: 1000;"
              + " 100 for programs; 300 with --bin; unlimited with --time)")
  private @Nullable String seeds;

  @Option(names = "--test-count", paramLabel = "N", description = "the same as --seeds N")
  private @Nullable Long testCount;

  @Option(
      names = "--base-seed",
      paramLabel = "X",
      description = "the first seed: a number, or a text such as a commit's hash (default: 1)")
  private @Nullable String base;

  @Option(
      names = "--time",
      paramLabel = "T",
      description =
          "total time limit for all scenarios, after which no new seed starts: 30s, 10m, 8h")
  private @Nullable String time;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "seeds to run in parallel; does not affect results (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting: --set fuzz.loss=2%%; can be repeated")
  List<String> overrides = List.of();

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      description = "the search strategy: ${COMPLETION-CANDIDATES} (default: random)")
  Search strategy = Search.RANDOM;

  @Option(
      names = "--beyond-budget",
      description =
          "also stops more servers than the protocol tolerates, and then checks only safety")
  boolean beyondBudget;

  @Option(
      names = "--stop-after",
      paramLabel = "K",
      description = "stops after K failing seeds, counted in the order of seeds (default: never)")
  private @Nullable Long stopAfter;

  @Option(
      names = "--max-undecided",
      paramLabel = "SHARE",
      description =
          "the campaign is undecided if significantly more than this share of seeds is undecided (default: 1%%)")
  private String maxUndecided = DEFAULT_MAX_UNDECIDED;

  @Mixin private HangTimeoutOption hangTimeout;

  @Option(names = "--no-shrink", description = "does not shrink failures")
  boolean noShrink;

  @Mixin ShrinkOptions shrinkOptions;

  @Option(
      names = "--no-likelihood",
      description =
          "leaves the likelihood of failure and the nearest passing run out of the report")
  boolean noLikelihood;

  @Option(
      names = "--likelihood-runs",
      paramLabel = "N",
      description =
          "the most runs of the likelihood analysis for each failure, without a limit on events (default: up to 900 short ones; none for programs)")
  @Nullable Long likelihoodRuns;

  @Option(
      names = "--no-canary",
      description = "skips the determinism check, which reruns a sample of seeds in a second JVM")
  boolean noCanary;

  @Option(
      names = "--canary",
      description =
          "also checks the determinism of a built-in protocol; by default only your own code's is checked")
  boolean canary;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/fuzz/ (default: faultline-out)")
  Path out = DEFAULT_OUT;

  @Option(
      names = "--no-files",
      description = "keeps no files, and does not run the regression corpus")
  boolean noFiles;

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "also writes a JUnit XML report, in the format that Jenkins reads")
  @Nullable Path junitXml;

  @Option(names = "--json", description = "prints the results as one JSON object")
  boolean json;

  @Option(names = "--open", description = "opens the report in the browser")
  boolean open;

  @Mixin VerbosityOptions verbosity;

  @Mixin ShardOption shardOption;

  @Mixin ClassPathOption classPath;

  @Mixin WatchOption watch;

  /** Returns the shard, if any, and rejects options that make seeds depend on each other. */
  Optional<WorkShard> shard() {
    Optional<WorkShard> shard = shardOption.shard();
    if (shard.isPresent() && strategy.learns()) {
      throw shardOption.conflict(
          "--strategy " + strategy, "its seeds depend on earlier ones; use random or pct");
    }
    if (shard.isPresent() && time != null && statedSeeds().isEmpty()) {
      throw shardOption.conflict(
          "--time without --seeds", "the shards need a fixed number of seeds to divide");
    }
    return shard;
  }

  Share maxUndecided() {
    return read("--max-undecided", maxUndecided, Share::parse);
  }

  /** Returns the value of {@code --time}: the wall-clock limit for all scenarios together. */
  Optional<Duration> time() {
    return Optional.ofNullable(time).map(text -> read("--time", text, TimeLimitConverter::parse));
  }

  /** Returns the settings of each campaign. They omit {@code --time}, which all campaigns share. */
  CampaignSettings settings() {
    if (jobs < 1) {
      throw new IllegalArgumentException("--jobs: expected at least 1, got " + jobs);
    }
    if (testCount != null && seeds != null) {
      throw new IllegalArgumentException("--test-count cannot be combined with --seeds");
    }
    if (testCount != null && testCount < 1) {
      throw new IllegalArgumentException("--test-count: expected at least 1, got " + testCount);
    }
    if (stopAfter != null && stopAfter < 1) {
      throw new IllegalArgumentException("--stop-after: expected at least 1, got " + stopAfter);
    }
    if (likelihoodRuns != null && noFiles) {
      throw new IllegalArgumentException("--likelihood-runs cannot be used with --no-files");
    }
    if (likelihoodRuns != null && noLikelihood) {
      throw new IllegalArgumentException("--likelihood-runs cannot be used with --no-likelihood");
    }
    if (likelihoodRuns != null && likelihoodRuns < Budget.LEAST_RUNS) {
      throw new IllegalArgumentException(
          "--likelihood-runs: expected at least " + Budget.LEAST_RUNS + ", got " + likelihoodRuns);
    }
    return new CampaignSettings(
        seeds(),
        Optional.empty(),
        jobs,
        stopAfter == null ? OptionalLong.empty() : OptionalLong.of(stopAfter),
        hangTimeout.duration());
  }

  /** Like {@link #settings()}, but with fewer seeds by default if all scenarios run programs. */
  CampaignSettings settings(Collection<Scenario> loaded, Protocols protocols) {
    CampaignSettings settings = settings();
    if (hasLimit() || !loaded.stream().allMatch(each -> each.system().hasExternalProcesses())) {
      return settings;
    }
    long count =
        defaultLimits(loaded, protocols).map(DefaultLimits::seeds).orElse(DEFAULT_PROGRAM_SEEDS);
    return settings.over(settings.seeds().first(count));
  }

  /** Like {@link #time()}, but by default the limit of the scenarios' family for each of them. */
  Optional<Duration> time(Collection<Scenario> loaded, Protocols protocols) {
    return hasLimit()
        ? time()
        : defaultLimits(loaded, protocols).map(each -> each.time().multipliedBy(loaded.size()));
  }

  private boolean hasLimit() {
    return statedSeeds().isPresent() || time != null;
  }

  private static Optional<DefaultLimits> defaultLimits(
      Collection<Scenario> loaded, Protocols protocols) {
    List<Optional<DefaultLimits>> limits =
        loaded.stream()
            .map(each ->
                ScenarioGeneratorPlugin.of(each, protocols)
                    .flatMap(ScenarioGeneratorPlugin::defaultLimits))
            .distinct()
            .toList();
    return limits.size() == 1 ? limits.getFirst() : Optional.empty();
  }

  private Optional<String> statedSeeds() {
    return testCount == null ? Optional.ofNullable(seeds) : Optional.of(testCount.toString());
  }

  /** Returns the command that reruns these seeds of a scenario, named as the user typed it. */
  String rerunCommand(String program, List<String> scenario, Seeds seeds) {
    List<String> words = new ArrayList<>(List.of("fuzz"));
    words.addAll(scenario);
    words.addAll(List.of("--seeds", seeds.first() + ".." + seeds.last()));
    if (strategy != Search.RANDOM) {
      words.addAll(List.of("--strategy", strategy.toString()));
    }
    if (beyondBudget) {
      words.add("--beyond-budget");
    }
    if (stopAfter != null) {
      words.addAll(List.of("--stop-after", stopAfter.toString()));
    }
    if (!maxUndecided.equals(DEFAULT_MAX_UNDECIDED)) {
      words.addAll(List.of("--max-undecided", maxUndecided));
    }
    overrides.forEach(each -> words.addAll(List.of("--set", each)));
    // The output folder has the regression corpus, which an experiment must not share.
    if (!out.equals(DEFAULT_OUT)) {
      words.addAll(List.of("--out", out.toString()));
    }
    return ShellCommand.of(program, classPath, words);
  }

  /** Returns the command that runs a scenario once, as this command has loaded it. */
  String runCommand(String program, String scenario) {
    List<String> words = new ArrayList<>(List.of("run", scenario));
    overrides.forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(program, classPath, words);
  }

  private Seeds seeds() {
    Optional<String> first = Optional.ofNullable(base);
    return statedSeeds().isEmpty() && time != null
        ? SeedsOption.from(first)
        : SeedsOption.parse(statedSeeds().orElse(DEFAULT_SEEDS), first);
  }

  private static <T> T read(String option, String text, Function<String, T> reader) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }
}
