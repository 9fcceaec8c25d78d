package dev.faultline.campaign.score;

import dev.faultline.campaign.CampaignThreadPool;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Measures how quickly each search strategy finds the flaws of a protocol, and whether it raises
 * false alarms. Campaigns are independent of each other, so only wall-clock times depend on how
 * many run at once.
 */
public final class FlawDetectionScorer {
  private final ScorePlan plan;
  private final BiFunction<Scenario, Long, Scenario> swarm;
  private final SingleThreadedCampaignRunner campaigns;
  private final ScenarioValidator validator;
  private final Function<Scenario, OptionalInt> shrink;
  private final BooleanSupplier interruption;

  /**
   * Creates a scorer that can be interrupted.
   *
   * @param swarm generates the complete scenario for a seed from a base scenario
   * @param shrink shrinks a failing scenario, and returns the number of steps that the failure
   *     requires
   * @param interruption returns true when the caller wants to stop and take the partial result
   */
  public FlawDetectionScorer(
      ScorePlan plan,
      BiFunction<Scenario, Long, Scenario> swarm,
      SeedRunner runner,
      Function<Scenario, OptionalInt> shrink,
      BooleanSupplier interruption) {
    this.plan = plan;
    this.swarm = swarm;
    this.validator = new ScenarioValidator(runner.protocols());
    this.campaigns = new SingleThreadedCampaignRunner(runner, interruption);
    this.shrink = shrink;
    this.interruption = interruption;
  }

  /**
   * Runs all campaigns. After an interruption the score includes the flaws that all strategies
   * finished, and the results of the correct protocol so far.
   *
   * @param progress is notified after each task; tasks differ in length
   */
  public Score score(Progress progress) {
    List<Supplier<ControlRunResult>> patrols = patrols();
    int hunts = plan.flaws().size() * plan.searches().size() * plan.campaigns();
    Runnable step =
        progress.inSteps(hunts + patrols.size() + plan.flaws().size() * plan.campaigns());
    try (CampaignThreadPool pool = new CampaignThreadPool(plan.jobs())) {
      List<StrategyResults> tallies = tallies(pool.runAll(hunts(), interruption, step));
      List<ControlRunResult> done = pool.runAll(patrols, interruption, step);
      return new Score(plan, tallies, merged(done), shrunk(tallies, pool, step));
    }
  }

  private List<Supplier<FlawSearchResult>> hunts() {
    List<Supplier<FlawSearchResult>> hunts = new ArrayList<>();
    for (Flaw flaw : plan.flaws()) {
      Scenario flawed = plan.bases().against(flaw);
      for (Search search : plan.searches()) {
        for (int i = 0; i < plan.campaigns(); i++) {
          long first = plan.firstSeed(i);
          hunts.add(() -> campaigns.hunt(strategy(search, flawed), first, plan.seeds()));
        }
      }
    }
    return hunts;
  }

  /** Groups results by flaw and strategy. They must be in the order of {@link #hunts}. */
  private List<StrategyResults> tallies(List<FlawSearchResult> hunts) {
    List<StrategyResults> tallies = new ArrayList<>();
    int done = hunts.size() / (plan.searches().size() * plan.campaigns());
    for (Flaw flaw : plan.flaws().subList(0, done)) {
      for (Search search : plan.searches()) {
        int from = tallies.size() * plan.campaigns();
        tallies.add(
            new StrategyResults(flaw, search, hunts.subList(from, from + plan.campaigns())));
      }
    }
    return tallies;
  }

  private List<Supplier<ControlRunResult>> patrols() {
    List<Supplier<ControlRunResult>> patrols = new ArrayList<>();
    for (Search search : plan.searches()) {
      patrols.addAll(patrols(search, Optional.empty(), plan.bases().plain(), plan.plainSeeds()));
      for (Scenario profile : plan.profiles()) {
        patrols.addAll(
            patrols(search, Optional.of(profile.name()), profile, plan.seedsOfProfile()));
      }
    }
    return patrols;
  }

  /**
   * Returns the tasks that run the correct protocol under {@code all} seeds. The seeds are split
   * into campaigns of the same length as those that search for flaws, so that a strategy learns
   * equally much in both.
   */
  private List<Supplier<ControlRunResult>> patrols(
      Search search, Optional<String> profile, Scenario base, int all) {
    List<Supplier<ControlRunResult>> patrols = new ArrayList<>();
    long firstOfAll = profile.isPresent() ? plan.baseSeed() : plan.firstPlainSeed();
    for (int done = 0; done < all; done += plan.seeds()) {
      long first = firstOfAll + done;
      int seeds = Math.min(plan.seeds(), all - done);
      patrols.add(() -> campaigns.patrol(search, profile, strategy(search, base), first, seeds));
    }
    return patrols;
  }

  /** Merges adjacent results that have the same search strategy and base scenario. */
  private static List<ControlRunResult> merged(List<ControlRunResult> patrols) {
    List<ControlRunResult> merged = new ArrayList<>();
    for (ControlRunResult patrol : patrols) {
      boolean continues =
          !merged.isEmpty()
              && merged.getLast().search() == patrol.search()
              && merged.getLast().profile().equals(patrol.profile());
      merged.add(continues ? merged.removeLast().and(patrol) : patrol);
    }
    return merged;
  }

  private Strategy strategy(Search search, Scenario scenario) {
    return search.over(seed -> swarm.apply(scenario, seed), validator.forVariantsOf(scenario));
  }

  /** Shrinks the failures that the first strategy found, in campaign order. */
  private SortedMap<String, List<ShrunkFailureSize>> shrunk(
      List<StrategyResults> tallies, CampaignThreadPool pool, Runnable step) {
    List<String> flaws = new ArrayList<>();
    List<Supplier<Optional<ShrunkFailureSize>>> work = new ArrayList<>();
    for (StrategyResults tally : tallies) {
      if (tally.search() == plan.searches().get(0) && tally.caught() > 0) {
        for (Scenario failing : failuresOfMostFrequentCheck(tally)) {
          flaws.add(tally.flaw().id());
          work.add(() -> shrunk(failing));
        }
      }
    }
    List<Optional<ShrunkFailureSize>> all = pool.runAll(work, interruption, step);
    SortedMap<String, List<ShrunkFailureSize>> shrunk = new TreeMap<>();
    for (int i = 0; i < all.size(); i++) {
      List<ShrunkFailureSize> ofFlaw =
          shrunk.computeIfAbsent(flaws.get(i), flaw -> new ArrayList<>());
      all.get(i).ifPresent(ofFlaw::add);
    }
    return shrunk;
  }

  private Optional<ShrunkFailureSize> shrunk(Scenario failing) {
    long began = System.nanoTime();
    OptionalInt steps = shrink.apply(failing);
    return steps.isPresent()
        ? Optional.of(new ShrunkFailureSize(steps.getAsInt(), System.nanoTime() - began))
        : Optional.empty();
  }

  /** Returns the failing scenarios that violated the check which detected the flaw most often. */
  private static List<Scenario> failuresOfMostFrequentCheck(StrategyResults tally) {
    String check = tally.checks().getFirst().getKey();
    return tally.hunts().stream()
        .flatMap(hunt -> hunt.caught().stream())
        .filter(caught -> caught.check().equals(check))
        .map(FlawSearchResult.Caught::scenario)
        .toList();
  }
}
