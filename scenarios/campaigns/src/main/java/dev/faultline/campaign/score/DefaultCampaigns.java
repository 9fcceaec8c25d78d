package dev.faultline.campaign.score;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Looks for every flaw with the campaign that a user starts first: {@code fuzz} with any scenario
 * that leaves everything to be drawn. The correct protocol runs once for each seed and tells which
 * flaws would have made a difference. Only there they are run; elsewhere the run would be the same,
 * and pass.
 */
public final class DefaultCampaigns {
  /** Seeds of one piece of work. */
  private static final int STRETCH = 50;

  /** Of the seeds in which a flaw differs, so many are run even if it is caught before. */
  private static final int TRIED = 10;

  private final DefaultPlan plan;
  private final BiFunction<Scenario, Long, Scenario> swarm;
  private final Campaigns campaigns;
  private final BooleanSupplier interruption;

  /**
   * @param swarm draws the scenario of a seed: complete, and with that seed
   * @param interruption does somebody want what there is by now?
   */
  public DefaultCampaigns(
      DefaultPlan plan,
      BiFunction<Scenario, Long, Scenario> swarm,
      SeedRunner runner,
      BooleanSupplier interruption) {
    this.plan = plan;
    this.swarm = swarm;
    this.campaigns = new Campaigns(runner, interruption);
    this.interruption = interruption;
  }

  /**
   * Runs everything. After an interruption the score has the flaws that all campaigns were done
   * with, and what the correct protocol did until then.
   *
   * @param progress hears of pieces of work, which do not all take the same time
   */
  public DefaultScore score(Progress progress) {
    int stretches = (plan.seeds() + STRETCH - 1) / STRETCH;
    int pieces = plan.campaigns() * (stretches + plan.flaws().size());
    try (Workers workers = new Workers(plan.jobs(), pieces, progress, interruption)) {
      List<Survey> done = workers.all(stretches());
      List<Encounter> encounters =
          done.size() < plan.campaigns() * stretches
              ? List.of()
              : workers.all(encounters(surveys(done, stretches)));
      Survey all = done.stream().reduce(Survey.empty(), Survey::and);
      return new DefaultScore(plan, tallies(encounters), all.counts(), all.alarms());
    }
  }

  private List<Supplier<Survey>> stretches() {
    List<Supplier<Survey>> stretches = new ArrayList<>();
    for (int campaign = 0; campaign < plan.campaigns(); campaign++) {
      for (int done = 0; done < plan.seeds(); done += STRETCH) {
        long first = plan.firstSeed(campaign) + done;
        int seeds = Math.min(STRETCH, plan.seeds() - done);
        stretches.add(() -> Survey.of(plan.protocol(), this::draw, first, seeds));
      }
    }
    return stretches;
  }

  private Scenario draw(long seed) {
    if (interruption.getAsBoolean()) {
      throw new CancellationException();
    }
    return swarm.apply(plan.ordinary().scenario(), seed);
  }

  /** One for each campaign. */
  private List<Survey> surveys(List<Survey> stretches, int ofCampaign) {
    List<Survey> surveys = new ArrayList<>();
    for (int from = 0; from < stretches.size(); from += ofCampaign) {
      surveys.add(
          stretches.subList(from, from + ofCampaign).stream().reduce(Survey.empty(), Survey::and));
    }
    return surveys;
  }

  private List<Supplier<Encounter>> encounters(List<Survey> surveys) {
    List<Supplier<Encounter>> encounters = new ArrayList<>();
    for (Flaw flaw : plan.flaws()) {
      for (int campaign = 0; campaign < plan.campaigns(); campaign++) {
        long first = plan.firstSeed(campaign);
        List<Long> differing = surveys.get(campaign).differing(flaw);
        encounters.add(() -> encounter(flaw, first, differing));
      }
    }
    return encounters;
  }

  private Encounter encounter(Flaw flaw, long first, List<Long> differing) {
    if (differing.isEmpty()) {
      return new Encounter(new Hunt(plan.seeds(), Optional.empty(), 0, 0), 0, 0, 0);
    }
    Scenario flawed = plan.with(flaw);
    // The campaign counts places in the list of seeds.
    Supplier<Strategy> strategy =
        () -> Search.RANDOM.over(place -> swarm.apply(flawed, differing.get((int) place)));
    Hunt hunt = campaigns.hunt(strategy.get(), 0, differing.size());
    int more = Math.max(0, Math.min(TRIED, differing.size()) - hunt.seeds());
    long failed = more > 0 ? campaigns.counts(strategy.get(), hunt.seeds(), more).failed() : 0;
    int seeds =
        hunt.isCaught()
            ? Math.toIntExact(differing.get(hunt.seeds() - 1) - first + 1)
            : plan.seeds();
    return new Encounter(
        new Hunt(seeds, hunt.caught(), hunt.events(), hunt.wallNanos()),
        differing.size(),
        hunt.seeds() + more,
        Math.toIntExact(failed) + (hunt.isCaught() ? 1 : 0));
  }

  /** In the order of {@link #encounters}. */
  private List<DefaultTally> tallies(List<Encounter> encounters) {
    List<DefaultTally> tallies = new ArrayList<>();
    for (Flaw flaw : plan.flaws().subList(0, encounters.size() / plan.campaigns())) {
      int from = tallies.size() * plan.campaigns();
      tallies.add(new DefaultTally(flaw, encounters.subList(from, from + plan.campaigns())));
    }
    return tallies;
  }
}
