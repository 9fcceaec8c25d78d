package dev.faultline.cli;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.score.Bases;
import dev.faultline.campaign.score.DefaultCampaigns;
import dev.faultline.campaign.score.DefaultPlan;
import dev.faultline.campaign.score.DefaultScore;
import dev.faultline.campaign.score.Ordinary;
import dev.faultline.campaign.score.Score;
import dev.faultline.campaign.score.ScoreJson;
import dev.faultline.campaign.score.ScorePlan;
import dev.faultline.campaign.score.ScoreTable;
import dev.faultline.campaign.score.Scorer;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.Effort;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.cli.record.WholeFile;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures how soon known bugs are found. */
@Command(
    name = "score",
    description = {
      "Measures how soon the known bugs of a protocol are found.",
      "First by the default campaign: what fuzz finds when it starts from an ordinary scenario.",
      "Then in circumstances of their own: a bug whose library scenario has a section fuzz is",
      "looked for in those which that keeps, and half of the correct protocol's seeds are spent in",
      "those that it tolerates. Exits 1 when a campaign misses a bug in the circumstances that it",
      "needs, or at a false alarm."
    },
    footer = {
      "",
      "Examples:",
      "  faultline score raft --short",
      "  faultline score raft --default-only",
      "  faultline score raft --flaws R01,R04 --strategies random,pct --clean-seeds 0",
      "  faultline score raft --out docs/reference/score"
    })
final class ScoreCommand implements Callable<Integer> {
  private static final int MOST_SEEDS = 2000;
  private static final int SHORT_CAMPAIGNS = 3;
  private static final int SHORT_CLEAN_SEEDS = 1000;
  private static final int SHORT_DEFAULT_SEEDS = 200;

  private final Surroundings surroundings;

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
      description = {
        "campaigns of each strategy against each bug",
        "(default: 20, and 5 default campaigns; --short: 3, and 1)"
      })
  private @Nullable Integer campaigns;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "a campaign gives up after so many (default: 2000; --short: 200 in the default campaign)")
  private @Nullable Integer seeds;

  @Option(
      names = "--clean-seeds",
      paramLabel = "N",
      description = "seeds of the correct protocol (default: 20000; --short: 1000)")
  private @Nullable Integer cleanSeeds;

  @Option(
      names = "--base-seed",
      paramLabel = "N",
      description = {
        "the first seed (default: 1000000; --short: 1); those below",
        "1000000 are for tuning, and a table that uses them says so"
      })
  private @Nullable Long baseSeed;

  @Option(names = "--default-only", description = "only the default campaign")
  private boolean defaultOnly;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "campaigns at once (default: the number of processors)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--short",
      description = "few campaigns and seeds and no shrinking, for every build")
  private boolean brief;

  @Option(names = "--no-shrink", description = "makes no failure small to count its steps")
  private boolean noShrink;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes DIR/PROTOCOL.md and DIR/PROTOCOL.json")
  private @Nullable Path out;

  @Option(names = "--json", description = "prints JSON instead of Markdown")
  private boolean json;

  @Mixin private ClassPath classPath;

  ScoreCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws IOException {
    Protocols protocols = classPath.protocols();
    Protocol<?> scored = protocols.guarded(protocol);
    ScoreBases bases = new ScoreBases(surroundings.library(), protocols);
    Bases own = bases.of(protocol);
    ScorePlan plan = plan(scored, own);
    DefaultPlan ordinary = ordinary(scored, bases.ordinary(protocol));
    if (out != null) {
      // Fails now rather than when hours of work are to be written.
      Files.createDirectories(out);
    }
    BooleanSupplier interruption = surroundings.interruption()::happened;
    surroundings.interruption().listen();
    DefaultScore first;
    try (LateBar bar = surroundings.bar("default campaign")) {
      first =
          new DefaultCampaigns(
                  ordinary, new Swarm(protocols)::draw, new SeedRunner(protocols), interruption)
              .score(bar);
    }
    Score score;
    try (LateBar bar = surroundings.bar("scoring")) {
      score =
          new Scorer(
                  plan,
                  new Swarm(protocols)::draw,
                  new SeedRunner(protocols),
                  shrinking(protocols),
                  interruption)
              .score(bar);
    }
    boolean whole = !interruption.getAsBoolean();
    publish(first, score, whole);
    if (first.isWanting(flaw -> own.profile(flaw).isPresent()) || score.isWanting()) {
      return ExitCode.NOT_AS_EXPECTED;
    }
    return whole ? ExitCode.AS_EXPECTED : ExitCode.UNDECIDED;
  }

  /** How many steps the minimal scenario of a failure has. */
  private Function<Scenario, OptionalInt> shrinking(Protocols protocols) {
    if (brief || noShrink) {
      return failing -> OptionalInt.empty();
    }
    Shrinker shrinker =
        new Shrinker(
                protocols,
                surroundings.version().toString(),
                Effort.USUAL.within(Duration.ofMinutes(1)))
            .until(surroundings.interruption()::happened);
    return failing ->
        shrinker.shrink(failing).stream()
            .filter(minimal -> !surroundings.interruption().happened())
            .filter(minimal -> !minimal.keepsLoad())
            .mapToInt(minimal -> minimal.steps().size())
            .findFirst();
  }

  private DefaultPlan ordinary(Protocol<?> scored, Ordinary ordinary) {
    return new DefaultPlan(
        scored,
        chosen(scored),
        ordinary,
        campaigns != null ? campaigns : brief ? 1 : 5,
        seeds != null ? seeds : brief ? SHORT_DEFAULT_SEEDS : MOST_SEEDS,
        firstSeed(),
        jobs);
  }

  private ScorePlan plan(Protocol<?> scored, Bases bases) {
    int most = seeds != null ? seeds : MOST_SEEDS;
    requireAtLeast(1, "--seeds", most);
    requireAtLeast(1, "--jobs", jobs);
    int hunts = campaigns != null ? campaigns : brief ? SHORT_CAMPAIGNS : 20;
    requireAtLeast(1, "--campaigns", hunts);
    int clean = cleanSeeds != null ? cleanSeeds : brief ? SHORT_CLEAN_SEEDS : 20_000;
    requireAtLeast(0, "--clean-seeds", clean);
    return new ScorePlan(
        protocol,
        inCircumstances(scored, bases),
        bases,
        searches(),
        hunts,
        most,
        defaultOnly ? 0 : clean,
        firstSeed(),
        jobs);
  }

  /** The default campaign is enough for every build, unless a bug or whoever asks needs more. */
  private List<Flaw> inCircumstances(Protocol<?> scored, Bases bases) {
    if (defaultOnly) {
      return List.of();
    }
    return chosen(scored).stream()
        .filter(flaw -> !brief || !strategies.isEmpty() || bases.profile(flaw).isPresent())
        .toList();
  }

  private long firstSeed() {
    return baseSeed != null ? baseSeed : brief ? 1 : ScorePlan.FIRST_REPORTED_SEED;
  }

  private static void requireAtLeast(int least, String option, int value) {
    if (value < least) {
      throw new ScenarioException(option + " is at least " + least + ", got " + value);
    }
  }

  private List<Search> searches() {
    if (!strategies.isEmpty()) {
      return strategies.stream().distinct().toList();
    }
    return brief ? List.of(Search.RANDOM) : List.of(Search.values());
  }

  private List<Flaw> chosen(Protocol<?> scored) {
    if (flaws.isEmpty()) {
      return scored.flaws();
    }
    List<Flaw> chosen = new ArrayList<>();
    for (String id : flaws) {
      chosen.add(
          scored.flaws().stream()
              .filter(flaw -> flaw.id().equals(id))
              .findFirst()
              .orElseThrow(() -> unknown(id, scored)));
    }
    return chosen;
  }

  private ScenarioException unknown(String id, Protocol<?> scored) {
    List<String> known = scored.flaws().stream().map(Flaw::id).toList();
    return new ScenarioException(
        String.format(
            Locale.ROOT,
            "--flaws: %s has no flaw '%s'; it has %s",
            protocol,
            id,
            known.isEmpty() ? "none" : String.join(", ", known)));
  }

  /**
   * @param whole is everything in it? Otherwise files keep the last score that was
   */
  private void publish(DefaultScore first, Score score, boolean whole) throws IOException {
    String version = surroundings.version().toString();
    String table = ScoreTable.of(first, score, version, command(), machine());
    String data = ScoreJson.of(first, score, version, command(), machine());
    surroundings.out().print(json ? data : table);
    if (!whole) {
      surroundings.complain(
          "faultline: interrupted: the score has what was done by then"
              + (out == null ? "" : "; " + out + " stays as it was"));
    } else if (out != null) {
      WholeFile.write(out.resolve(protocol + ".md"), table);
      WholeFile.write(out.resolve(protocol + ".json"), data);
    }
  }

  /** As it was typed, so that it makes the same table again. */
  private String command() {
    return Stream.concat(
            Stream.of(surroundings.command()),
            spec.commandLine().getParent().getParseResult().originalArgs().stream())
        .map(CommandText::quoted)
        .collect(Collectors.joining(" "));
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
