package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.StalledSystemState;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The grouping of failures that arrive as plain data, from one range of seeds or from several. */
class FailureGrouperTest {
  private static final FailureSignature VOTES = stall("Vote");
  private static final FailureSignature APPENDS = stall("Append");
  private static final FailureSignature BOTH = stall("Append", "Vote");

  private final Protocols protocols = Protocols.of(List.of(new ProbeProtocol()));
  private final SeedRun anyRun =
      new SeedRunner(protocols)
          .run(
              new ScenarioLoader(protocols)
                  .parse(
                      "{ duration: 10ms, system: { protocol: probe, nodes: 1 } }",
                      "any.yaml",
                      List.of()));

  private record Grouping(List<FailureGroup> groups, List<Long> shortestSeeds) {}

  @Test
  void aSignatureJoinsTheEarliestSimilarGroup() {
    Grouping grouping =
        group(List.of(failed(VOTES, 1, 9), failed(APPENDS, 2, 9), failed(BOTH, 3, 9)));

    assertThat(grouping.groups())
        .extracting(FailureGroup::seeds)
        .containsExactly(List.of(1L, 3L), List.of(2L));
  }

  @Test
  void seedsThatWrapAroundKeepTheOrderOfTheCampaign() {
    FailedSeeds earlier = failed(VOTES, Long.MAX_VALUE, 9);
    FailedSeeds later = failed(VOTES, Long.MIN_VALUE, 9);

    assertThat(earlier.plus(later)).isEqualTo(later.plus(earlier));
    assertThat(earlier.plus(later).seeds()).containsExactly(Long.MAX_VALUE, Long.MIN_VALUE);
    assertThat(earlier.plus(later).shortest()).isEqualTo(earlier.shortest());
  }

  @Test
  void everySplitGivesTheSameGroupsAlthoughSimilarityIsNotTransitive() {
    assertThat(VOTES.isLike(BOTH) && BOTH.isLike(APPENDS)).isTrue();
    assertThat(VOTES.isLike(APPENDS)).isFalse();
    List<FailureSignature> signatures =
        List.of(VOTES, APPENDS, BOTH, stall("Ping"), stall("Ping", "Vote"));

    for (long seed = 1; seed <= 20; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<FailedSeeds> failures = new ArrayList<>();
      for (int i = 0; i < 9; i++) {
        FailureSignature signature = signatures.get(random.nextInt(signatures.size()));
        failures.add(failed(signature, i, random.nextInt(3)));
      }
      Grouping onOneMachine = group(failures);

      for (int cuts = 0; cuts < 1 << (failures.size() - 1); cuts++) {
        assertThat(group(inRanges(failures, cuts)))
            .as("seed %s, cuts %s", seed, cuts)
            .isEqualTo(onOneMachine);
      }
    }
  }

  /** Combines equal signatures as a range does. Bit i of {@code cuts} ends a range at failure i. */
  private static List<FailedSeeds> inRanges(List<FailedSeeds> failures, int cuts) {
    List<FailedSeeds> all = new ArrayList<>();
    Map<FailureSignature, FailedSeeds> range = new LinkedHashMap<>();
    for (int i = 0; i < failures.size(); i++) {
      range.merge(failures.get(i).signature(), failures.get(i), FailedSeeds::plus);
      if ((cuts & (1 << i)) != 0) {
        all.addAll(range.values());
        range.clear();
      }
    }
    all.addAll(range.values());
    return all;
  }

  private Grouping group(List<FailedSeeds> failures) {
    FailureGrouper grouper = new FailureGrouper();
    failures.forEach(grouper::add);
    List<Long> shortestSeeds = new ArrayList<>();
    grouper.attachRuns(shortest -> {
      shortestSeeds.add(shortest.seed());
      return Optional.of(anyRun);
    });
    return new Grouping(grouper.all(), shortestSeeds);
  }

  private static FailedSeeds failed(FailureSignature signature, long seed, long events) {
    return new FailedSeeds(signature, 1, List.of(seed), new SeedFingerprint(seed, 0), events);
  }

  private static FailureSignature stall(String... messages) {
    StalledSystemState standstill =
        new StalledSystemState(StalledSystemState.Lead.LOST, List.of(), List.of(messages));
    return new FailureSignature("progress", "stalled", Optional.of(standstill));
  }
}
