package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.SeedRangeMerger.Merged;
import dev.faultline.campaign.SeedRangeResult.Abort;
import dev.faultline.campaign.SeedRangeResult.End;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * {@link SeedRangeRunner} and {@link SeedRangeMerger}, with a scenario in which every seed fails.
 */
class RangesTest {
  private final Protocols protocols = Protocols.of(List.of(new ProbeProtocol()));
  private final SeedRunner runner = new SeedRunner(protocols);
  private final Scenario scenario =
      new ScenarioLoader(protocols)
          .parse(
              """
              duration: 1s
              system: { protocol: probe, nodes: 1, config: { behaviour: throwing } }
              workload: { service: register, clients: 2, rate: 50/s, mix: { write: 100% } }
              """,
              "throwing.yaml", List.of());
  private final Strategy strategy =
      new Strategy() {
        @Override
        public Trial next(long seed) {
          return Trial.of(scenario.withSeed(seed));
        }

        @Override
        public void learn(Trial trial, SeedRun run) {}
      };

  @Test
  void aCheckpointKeepsTheFailuresSoFarAndIsNeverComplete() {
    List<SeedRangeResult> checkpoints = new ArrayList<>();

    SeedRangeResult whole = run(new Seeds(1, Campaign.GENERATION + 1), checkpoints::add);

    assertThat(whole.end()).isEqualTo(End.COMPLETE);
    assertThat(checkpoints).extracting(SeedRangeResult::end).containsOnly(End.UNFINISHED);
    assertThat(checkpoints.getFirst().counts().failed()).as("saved at the first failure").isOne();
    assertThat(checkpoints.getLast().counts().failed()).isEqualTo(Campaign.GENERATION);
    assertThat(checkpoints.getLast().failures().getFirst().seeds()).startsWith(1L, 2L);
  }

  @Test
  void failuresAfterAnAbortAreReportedAsIgnored() {
    Abort abort = Abort.of(1, "could not be run");

    Merged merged =
        merge(empty(1, End.ERROR, Optional.of(abort), 0), run(new Seeds(2, 2), checkpoint -> {}));

    assertThat(merged.result().counts().total()).isZero();
    assertThat(merged.ignoredFailures()).isEqualTo(2);
  }

  @Test
  void theTimeOfAMergeIsThatOfTheSlowestRange() {
    Merged merged =
        merge(
            empty(1, End.TIME_UP, Optional.empty(), 3),
            empty(2, End.TIME_UP, Optional.empty(), 7),
            empty(3, End.TIME_UP, Optional.empty(), 5));

    assertThat(merged.result().wallNanos()).isEqualTo(7);
  }

  private SeedRangeResult run(Seeds seeds, Consumer<SeedRangeResult> checkpoints) {
    CampaignSettings settings = CampaignSettings.of(seeds);
    return new SeedRangeRunner(
            settings, strategy, List.of(), runner, CampaignWatcher.NONE, checkpoints)
        .run();
  }

  /** Merges ranges that cover the seeds 1 to 3. */
  private Merged merge(SeedRangeResult... ranges) {
    SeedRangeMerger merger =
        new SeedRangeMerger(
            CampaignSettings.of(new Seeds(1, 3)),
            strategy,
            seed -> strategy.next(seed).scenario(),
            List.of(),
            runner);
    List.of(ranges).forEach(merger::add);
    return merger.finish(CampaignWatcher.NONE);
  }

  /** Returns a range of one seed that was not counted. */
  private static SeedRangeResult empty(long seed, End end, Optional<Abort> abort, long wallNanos) {
    Seeds seeds = new Seeds(seed, 1);
    Coverage none = SeedRangeResult.unstarted(seeds).coverage();
    return new SeedRangeResult(
        seeds,
        end,
        abort,
        SeedCounts.NONE,
        none,
        List.of(),
        List.of(),
        0,
        0,
        0,
        wallNanos,
        0,
        List.of(),
        List.of(),
        Collections.emptySortedMap());
  }
}
