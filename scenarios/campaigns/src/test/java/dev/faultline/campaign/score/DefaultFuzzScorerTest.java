package dev.faultline.campaign.score;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings.Bounds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DefaultFuzzScorerTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final long FIRST_SEED = 11;
  private static final long FAILING_SEED = 14;

  /** Its delayed responses reveal the flaw R13. */
  private static final String REORDERING =
      """
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 4, rate: 100/s }
      faults:
        - { every: 500ms, delay: { message: AppendAccepted, by: 100ms } }
      """;

  @Test
  void theCpuTimeCoversEverySeedUpToTheFirstFailure() {
    Protocol<?> raft = PROTOCOLS.require("raft");
    List<Flaw> flaws = raft.flaws().stream().filter(flaw -> flaw.id().equals("R13")).toList();
    Scenario base = new ScenarioLoader(PROTOCOLS).parse(REORDERING, "base", List.of());
    DefaultPlan plan =
        new DefaultPlan(raft, flaws, new DefaultCampaignBase("base", base), 1, 6, FIRST_SEED, 1, 0);
    Set<Long> runWithFlaw = new ConcurrentSkipListSet<>();
    SeedRunner runner =
        new SeedRunner(PROTOCOLS)
            .withListener((scenario, simulation) ->
                scenario.system().flaw().ifPresent(flaw -> runWithFlaw.add(scenario.seed())));

    AtomicInteger generators = new AtomicInteger();

    DefaultScore score =
        new DefaultFuzzScorer(
                plan,
                () -> {
                  generators.incrementAndGet();
                  return DefaultFuzzScorerTest::draw;
                },
                runner,
                () -> false)
            .score(Progress.NONE);

    DefaultCampaignResult encounter = score.tallies().getFirst().encounters().getFirst();
    assertThat(encounter.differing()).isOne();
    assertThat(encounter.cpuNanos()).isPresent();
    assertThat(generators).as("the timed campaign has a generator of its own").hasValue(2);
    assertThat(runWithFlaw).containsExactly(FIRST_SEED, 12L, 13L, FAILING_SEED);
  }

  @Test
  void aFlawedRunHasALowerLimitOfEventsUnlessTheScenarioStatesOne() {
    assertThat(eventLimitWithFlaw()).isLessThan(Bounds.DEFAULT.events());
    assertThat(eventLimitWithFlaw("bounds.events=400000000")).isEqualTo(400_000_000);
    assertThat(eventLimitWithFlaw("fuzz.duration=1h")).isEqualTo(Bounds.DEFAULT.events());
  }

  private static long eventLimitWithFlaw(String... settings) {
    Protocol<?> raft = PROTOCOLS.require("raft");
    Scenario base = new ScenarioLoader(PROTOCOLS).parse(REORDERING, "base", List.of(settings));
    return new DefaultPlan(
            raft, raft.flaws(), new DefaultCampaignBase("base", base), 1, 6, FIRST_SEED, 1, 0)
        .with(raft.flaws().getFirst())
        .bounds()
        .events();
  }

  /** No client sees R13, whereas R30 executes a command twice once its response is lost. */
  @Test
  void withoutInvariantsOnlyTheFlawThatClientsSeeIsFound() {
    Protocol<?> raft = PROTOCOLS.require("raft");
    List<Flaw> flaws = raft.flaws().stream().filter(flaw -> flaw.id().matches("R13|R30")).toList();
    Scenario base =
        new ScenarioLoader(PROTOCOLS)
            .parse(
                REORDERING + "  - { every: 100ms, drop: { message: Answer } }",
                "base",
                List.of("workload.mix={ append: 50%, get: 50% }", "workload.keys.count=1"));
    DefaultPlan plan =
        new DefaultPlan(raft, flaws, new DefaultCampaignBase("base", base), 1, 6, FIRST_SEED, 1, 5);

    DefaultScore score =
        new DefaultFuzzScorer(
                plan, () -> DefaultFuzzScorerTest::draw, new SeedRunner(PROTOCOLS), () -> false)
            .score(Progress.NONE);

    assertThat(score.found()).isEqualTo(2);
    assertThat(score.isWanting(flaw -> false)).isFalse();
    assertThat(DefaultFuzzScoreTable.of(score))
        .contains(
            "1 of 2 flaws are found in each of these campaigns within 5 seeds",
            "| R13 | > 5 | > 5 | > 5 | 1 |  |",
            "| R30 | 4 | 4 | 4 |  | linearizable 1× |");
  }

  /** All seeds but one end before the first election, so the flaw does not change them. */
  private static Scenario draw(Scenario base, long seed) {
    return base.edited(draft -> {
      draft.seed = seed;
      draft.duration = Duration.ofMillis(seed == FAILING_SEED ? 3_000 : 10);
      draft.faults = seed == FAILING_SEED ? base.faults() : List.of();
      draft.recovery = HealingPolicy.NONE;
    });
  }
}
