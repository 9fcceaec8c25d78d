package dev.faultline.campaign.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignWatcher;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GuidedStrategyTest {
  private final Protocols protocols = Protocols.of(List.of(new ProbeProtocol()));
  private final Scenario base =
      new ScenarioLoader(protocols)
          .parse(
              """
              system: { protocol: probe, nodes: 1 }
              workload: { service: register, clients: 1, rate: 50/s }
              """,
              "probe.yaml",
              List.of());

  /** The seeds that were run outside a campaign. */
  private final List<Long> repeated = new ArrayList<>();

  /** The seeds that each seed has learned from. */
  private final SortedMap<Long, List<Long>> inputs = new ConcurrentSkipListMap<>();

  /** Makes the duration of a scenario depend on every run that it has seen. */
  private final class Generator implements GuidedScenarios.Generator {
    private final List<SeedRun> runs;

    Generator(List<SeedRun> runs) {
      this.runs = runs;
    }

    @Override
    public Scenario scenario(long seed) {
      inputs.put(seed, runs.stream().map(SeedRun::seed).toList());
      int hash = runs.stream().map(run -> run.result().fingerprint()).toList().hashCode();
      return base.withSeed(seed)
          .edited(draft -> draft.duration = Duration.ofMillis(100 + Math.floorMod(hash, 200)));
    }

    @Override
    public Generator after(SeedRun run) {
      return new Generator(Stream.concat(runs.stream(), Stream.of(run)).toList());
    }
  }

  private GuidedScenarios scenarios() {
    return new GuidedScenarios(
        new Generator(List.of()),
        seed -> seed == 2,
        scenario -> {
          repeated.add(scenario.seed());
          return new SeedRunner(protocols).run(scenario);
        });
  }

  private SortedMap<Long, Scenario> campaign(Search search, Seeds seeds, int jobs) {
    SortedMap<Long, Scenario> run = new ConcurrentSkipListMap<>();
    Campaign.run(
        new CampaignSettings(
            seeds, Optional.empty(), jobs, OptionalLong.empty(), Duration.ofMinutes(1)),
        search.over(scenarios()),
        List.of(),
        new SeedRunner(protocols)
            .withListener((scenario, simulation) -> run.put(scenario.seed(), scenario)),
        CampaignWatcher.NONE);
    return run;
  }

  private static List<Long> seeds(long first, long last) {
    return LongStream.rangeClosed(first, last).filter(seed -> seed != 2).boxed().toList();
  }

  @Test
  void aSeedLearnsFromTheEarlierRoundsOfItsBlockAndNoneIsRunTwice() {
    campaign(Search.RANDOM, new Seeds(1, 40), 4);

    assertThat(inputs)
        .containsEntry(4L, List.of())
        .containsEntry(5L, seeds(1, 4))
        .containsEntry(16L, seeds(1, 8))
        .containsEntry(32L, seeds(1, 16))
        .containsEntry(33L, List.of())
        .containsEntry(40L, seeds(33, 36));
    assertThat(repeated).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Search.class)
  void scenariosDoNotDependOnTheNumberOfJobs(Search search) {
    assertThat(campaign(search, new Seeds(1, 40), 4))
        .isEqualTo(campaign(search, new Seeds(1, 40), 1));
  }

  @ParameterizedTest
  @EnumSource(names = {"RANDOM", "PCT"})
  void aRangeThatStartsWithinABlockRepeatsOnlyWhatItLacks(Search search) {
    SortedMap<Long, Scenario> whole = campaign(search, new Seeds(1, 40), 2);

    assertThat(campaign(search, new Seeds(11, 30), 2)).isEqualTo(whole.tailMap(11L));
    assertThat(repeated).isEqualTo(seeds(1, 10));
  }

  @Test
  void singleSeedsInAnyOrderAreThoseOfTheCampaign() {
    SortedMap<Long, Scenario> whole = campaign(Search.RANDOM, new Seeds(1, 40), 2);
    GuidedScenarios single = scenarios();

    for (long seed : List.of(30L, 6L, 38L, 2L, 17L)) {
      assertThat(single.apply(seed)).isEqualTo(whole.get(seed));
    }
  }

  @Test
  void underCoverageASeedLearnsFromTheWholeCampaign() {
    campaign(Search.COVERAGE, new Seeds(11, 50), 2);

    assertThat(inputs).containsEntry(60L, seeds(11, 58));
    assertThat(repeated).isEmpty();
  }
}
