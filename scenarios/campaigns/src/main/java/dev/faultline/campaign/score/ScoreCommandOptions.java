package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The options of the {@code score} command. It converts them to plans, using defaults for the
 * numbers that are null.
 *
 * @param flaws the ids of the flaws to look for; empty for all
 * @param strategies the search strategies that look for them; empty for the default
 * @param brief whether the defaults are small enough to run in every build, and nothing is shrunk
 * @param defaultOnly whether only the campaign with default settings runs
 */
public record ScoreCommandOptions(
    String protocol,
    List<String> flaws,
    List<Search> strategies,
    @Nullable Integer campaigns,
    @Nullable Integer seeds,
    @Nullable Integer cleanSeeds,
    @Nullable Integer historySeeds,
    @Nullable Long baseSeed,
    int jobs,
    boolean brief,
    boolean defaultOnly,
    boolean noShrink) {
  private static final int MAX_SEEDS = 2000;
  private static final int HISTORY_SEEDS = 500;
  private static final int SHORT_CAMPAIGNS = 3;
  private static final int SHORT_CLEAN_SEEDS = 1000;
  private static final int SHORT_DEFAULT_SEEDS = 300;

  public ScoreCommandOptions {
    flaws = List.copyOf(flaws);
    strategies = List.copyOf(strategies);
  }

  /** Returns a function that shrinks a failure and counts the steps that remain. */
  public Function<Scenario, OptionalInt> shrinking(
      Protocols protocols, String version, BooleanSupplier cancelled) {
    if (brief || noShrink) {
      return failing -> OptionalInt.empty();
    }
    Shrinker shrinker =
        new Shrinker(protocols, version, ShrinkLimits.USUAL.within(Duration.ofMinutes(1)))
            .until(cancelled);
    return failing ->
        shrinker.shrink(failing).stream()
            .filter(minimal -> !cancelled.getAsBoolean())
            .filter(minimal -> !minimal.keepsLoad())
            .mapToInt(minimal -> minimal.steps().size())
            .findFirst();
  }

  /** Returns the plan for measuring what {@code fuzz} finds with default settings. */
  public DefaultPlan defaultPlan(Protocol<?> scored, DefaultCampaignBase ordinary) {
    int most = seeds != null ? seeds : brief ? SHORT_DEFAULT_SEEDS : MAX_SEEDS;
    int byHistory = historySeeds != null ? historySeeds : brief ? 0 : Math.min(most, HISTORY_SEEDS);
    requireAtLeast(0, "--history-seeds", byHistory);
    if (byHistory > most) {
      throw new ScenarioException(
          "--history-seeds must be at most --seeds, which is " + most + ", got " + byHistory);
    }
    return new DefaultPlan(
        scored,
        chosen(scored),
        ordinary,
        campaigns != null ? campaigns : brief ? 1 : 5,
        most,
        firstSeed(),
        jobs,
        byHistory);
  }

  /**
   * Plans the campaigns under the special conditions of each flaw.
   *
   * @throws ScenarioException if a number is out of range or a flaw is unknown
   */
  public ScorePlan plan(Protocol<?> scored, BaseScenarios bases) {
    int most = seeds != null ? seeds : MAX_SEEDS;
    requireAtLeast(1, "--seeds", most);
    requireAtLeast(1, "--jobs", jobs);
    int hunts = campaigns != null ? campaigns : brief ? SHORT_CAMPAIGNS : 20;
    requireAtLeast(1, "--campaigns", hunts);
    int clean = cleanSeeds != null ? cleanSeeds : brief ? SHORT_CLEAN_SEEDS : 20_000;
    requireAtLeast(0, "--clean-seeds", clean);
    return new ScorePlan(
        protocol,
        selectFlaws(scored, bases),
        bases,
        searches(),
        hunts,
        most,
        defaultOnly ? 0 : clean,
        firstSeed(),
        jobs);
  }

  /**
   * Selects the flaws to search for under special conditions. A brief score takes only the flaws
   * that have their own base scenario, unless the user named search strategies.
   */
  private List<Flaw> selectFlaws(Protocol<?> scored, BaseScenarios bases) {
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
      throw new ScenarioException(option + " must be at least " + least + ", got " + value);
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
}
