package dev.faultline.campaign.score;

import dev.faultline.campaign.CampaignThreadPool;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.shrink.CpuTimeClock;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Measures how quickly the default campaign finds each flaw. The default campaign is {@code fuzz}
 * on a scenario in which everything is drawn at random. The correct protocol runs once per seed and
 * reports which flaws would have changed the run. Each flaw is then run only under the seeds that
 * it changes; under the others its run would be identical and pass.
 */
public final class DefaultFuzzScorer {
  /** The number of seeds that one task of the thread pool runs. */
  private static final int BATCH_SIZE = 50;

  /**
   * The runs with the flaw per campaign, even if an earlier run finds it. There are fewer if the
   * flaw changes fewer seeds.
   */
  private static final int MIN_AFFECTED_RUNS = 10;

  private final DefaultPlan plan;
  private final BiFunction<Scenario, Long, Scenario> swarm;
  private final Supplier<BiFunction<Scenario, Long, Scenario>> swarms;
  private final SeedRunner runner;
  private final SingleThreadedCampaignRunner campaigns;
  private final BooleanSupplier interruption;

  /**
   * Prepares the default campaigns of a plan.
   *
   * @param swarms creates a generator of the scenario for a base scenario and a seed
   * @param interruption returns true when the caller wants to stop and take the partial result
   */
  public DefaultFuzzScorer(
      DefaultPlan plan,
      Supplier<BiFunction<Scenario, Long, Scenario>> swarms,
      SeedRunner runner,
      BooleanSupplier interruption) {
    this.plan = plan;
    this.swarms = swarms;
    this.swarm = swarms.get();
    this.runner = runner;
    this.campaigns = new SingleThreadedCampaignRunner(runner, interruption);
    this.interruption = interruption;
  }

  /**
   * Runs all campaigns. After an interruption the score includes the flaws whose campaigns all
   * finished, and the results of the correct protocol so far.
   *
   * @param progress is notified after each task; tasks differ in length
   */
  public DefaultScore score(Progress progress) {
    int batches = (plan.seeds() + BATCH_SIZE - 1) / BATCH_SIZE;
    Runnable step = progress.inSteps(plan.campaigns() * (batches + plan.flaws().size()));
    try (CampaignThreadPool pool = new CampaignThreadPool(plan.jobs())) {
      List<FlawlessBaselineRuns> done = pool.runAll(batches(), interruption, step);
      List<DefaultCampaignResult> encounters =
          done.size() < plan.campaigns() * batches
              ? List.of()
              : pool.runAll(encounters(baselines(done, batches)), interruption, step);
      FlawlessBaselineRuns all = FlawlessBaselineRuns.merge(done);
      return new DefaultScore(plan, tallies(encounters), all.counts(), all.alarms());
    }
  }

  private List<Supplier<FlawlessBaselineRuns>> batches() {
    LongFunction<Scenario> correct = seed -> draw(swarm, plan.ordinary().scenario(), seed);
    List<Supplier<FlawlessBaselineRuns>> batches = new ArrayList<>();
    for (int campaign = 0; campaign < plan.campaigns(); campaign++) {
      for (int done = 0; done < plan.seeds(); done += BATCH_SIZE) {
        long first = plan.firstSeed(campaign) + done;
        int seeds = Math.min(BATCH_SIZE, plan.seeds() - done);
        batches.add(() -> FlawlessBaselineRuns.of(plan.protocol(), correct, first, seeds));
      }
    }
    return batches;
  }

  private Scenario draw(BiFunction<Scenario, Long, Scenario> generator, Scenario base, long seed) {
    if (interruption.getAsBoolean()) {
      throw new CancellationException();
    }
    return generator.apply(base, seed);
  }

  /** Merges each {@code ofCampaign} consecutive batches into the result of one campaign. */
  private List<FlawlessBaselineRuns> baselines(List<FlawlessBaselineRuns> batches, int ofCampaign) {
    List<FlawlessBaselineRuns> baselines = new ArrayList<>();
    for (int from = 0; from < batches.size(); from += ofCampaign) {
      baselines.add(FlawlessBaselineRuns.merge(batches.subList(from, from + ofCampaign)));
    }
    return baselines;
  }

  private List<Supplier<DefaultCampaignResult>> encounters(List<FlawlessBaselineRuns> baselines) {
    List<Supplier<DefaultCampaignResult>> encounters = new ArrayList<>();
    for (Flaw flaw : plan.flaws()) {
      for (int campaign = 0; campaign < plan.campaigns(); campaign++) {
        long first = plan.firstSeed(campaign);
        List<Long> differing = baselines.get(campaign).differing(flaw);
        encounters.add(() -> encounter(flaw, first, differing));
      }
    }
    return encounters;
  }

  private DefaultCampaignResult encounter(Flaw flaw, long first, List<Long> differing) {
    Scenario flawed = plan.with(flaw);
    if (differing.isEmpty()) {
      return new DefaultCampaignResult(
          missed(plan.seeds()), 0, 0, 0, OptionalLong.empty(), byHistory(flawed, first, differing));
    }
    Strategy strategy = over(differing, seed -> swarm.apply(flawed, seed));
    FlawSearchResult hunt = campaigns.hunt(strategy, 0, differing.size());
    int more = Math.max(0, Math.min(MIN_AFFECTED_RUNS, differing.size()) - hunt.seeds());
    long failed = more > 0 ? campaigns.counts(strategy, hunt.seeds(), more).failed() : 0;
    FlawSearchResult inCampaign = amongAllSeeds(hunt, differing, first, plan.seeds());
    return new DefaultCampaignResult(
        inCampaign,
        differing.size(),
        hunt.seeds() + more,
        Math.toIntExact(failed) + (hunt.isCaught() ? 1 : 0),
        hunt.isCaught()
            ? OptionalLong.of(cpuNanos(flawed, first, inCampaign.seeds()))
            : OptionalLong.empty(),
        byHistory(
            flawed,
            first,
            hunt.isCaught() ? differing.subList(hunt.seeds() - 1, differing.size()) : List.of()));
  }

  /**
   * Searches with the checks that a user has before knowing the bug: those of the clients' history,
   * and liveness.
   *
   * @param candidates the seeds that the flaw changes, from the first that fails under all checks
   */
  private Optional<FlawSearchResult> byHistory(Scenario flawed, long first, List<Long> candidates) {
    if (plan.historySeeds() == 0) {
      return Optional.empty();
    }
    List<Long> seeds =
        candidates.stream().filter(seed -> seed - first < plan.historySeeds()).toList();
    if (seeds.isEmpty()) {
      return Optional.of(missed(plan.historySeeds()));
    }
    Strategy strategy = over(seeds, seed -> withoutInvariants(swarm.apply(flawed, seed)));
    return Optional.of(
        amongAllSeeds(
            campaigns.hunt(strategy, 0, seeds.size()), seeds, first, plan.historySeeds()));
  }

  /** Returns a search whose seeds are indexes into a list of seeds. */
  private static Strategy over(List<Long> seeds, LongFunction<Scenario> scenario) {
    return Search.RANDOM.over(index -> scenario.apply(seeds.get((int) index)));
  }

  /** Converts the result of such a search into that of the campaign, which skips no seed. */
  private static FlawSearchResult amongAllSeeds(
      FlawSearchResult hunt, List<Long> seeds, long first, int limit) {
    int needed = hunt.isCaught() ? Math.toIntExact(seeds.get(hunt.seeds() - 1) - first + 1) : limit;
    return new FlawSearchResult(needed, hunt.caught(), hunt.events(), hunt.wallNanos());
  }

  /** Returns a copy without the protocol's invariants. */
  public static Scenario withoutInvariants(Scenario scenario) {
    List<Check> checks =
        scenario.checks().stream().filter(check -> !(check instanceof Check.Rules)).toList();
    return scenario.edited(draft -> draft.checks = checks);
  }

  private static FlawSearchResult missed(int seeds) {
    return new FlawSearchResult(seeds, Optional.empty(), 0, 0);
  }

  /**
   * Measures the CPU time of a campaign's first seeds. The search skipped the seeds that the flaw
   * does not change, but a user's campaign runs them too, and starts without cached profiles.
   */
  private long cpuNanos(Scenario flawed, long first, int seeds) {
    BiFunction<Scenario, Long, Scenario> uncached = swarms.get();
    long began = CpuTimeClock.ofThread();
    for (int i = 0; i < seeds; i++) {
      runner.run(draw(uncached, flawed, first + i));
    }
    return CpuTimeClock.ofThread() - began;
  }

  /** Groups results by flaw. They must be in the order of the tasks of {@link #encounters}. */
  private List<DefaultCampaignResults> tallies(List<DefaultCampaignResult> encounters) {
    List<DefaultCampaignResults> tallies = new ArrayList<>();
    for (Flaw flaw : plan.flaws().subList(0, encounters.size() / plan.campaigns())) {
      int from = tallies.size() * plan.campaigns();
      tallies.add(
          new DefaultCampaignResults(flaw, encounters.subList(from, from + plan.campaigns())));
    }
    return tallies;
  }
}
