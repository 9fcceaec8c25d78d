package dev.faultline.campaign.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScoreTest {
  private static final Flaw R01 = new Flaw("R01", "Commits by counting.", "a paper");
  private static final Flaw R04 = new Flaw("R04", "Forgets votes.", "another");
  private static final int MOST = 100;
  private static final Scenario ANY =
      new ScenarioLoader(Protocols.installed())
          .parse("system: { protocol: raft }\n", "any", List.of());

  private static FlawSearchResult caught(int seeds, String check) {
    return new FlawSearchResult(
        seeds, Optional.of(new FlawSearchResult.Caught(check, ANY, 10)), 10, seeds * 1_000_000L);
  }

  private static FlawSearchResult missed() {
    return new FlawSearchResult(MOST, Optional.empty(), 10, MOST * 1_000_000L);
  }

  private static StrategyResults tally(Flaw flaw, Search search, int... seeds) {
    return new StrategyResults(
        flaw, search, Arrays.stream(seeds).mapToObj(count -> caught(count, "a")).toList());
  }

  private static ScorePlan plan(long baseSeed, Search... searches) {
    BaseScenarios bases =
        new BaseScenarios(ANY, new TreeMap<>(Map.of("R04", ANY)), scenario -> true);
    return new ScorePlan(
        "raft", List.of(R01, R04), bases, List.of(searches), 4, MOST, 50, baseSeed, 1);
  }

  @Test
  @DisplayName("quantiles are seeds of campaigns; one that found nothing needed more than it had")
  void quantiles() {
    StrategyResults tally =
        new StrategyResults(
            R01,
            Search.RANDOM,
            List.of(caught(30, "a"), missed(), caught(10, "b"), caught(20, "a")));
    assertThat(tally.seedsAt(0.25)).isEqualTo(10);
    assertThat(tally.seedsAt(0.5)).isEqualTo(20);
    assertThat(tally.seedsAt(0.75)).isEqualTo(30);
    assertThat(tally.seedsAt(1)).isEqualTo(MOST + 1);
    assertThat(tally.caught()).isEqualTo(3);
    assertThat(tally.checks()).containsExactly(Map.entry("a", 2L), Map.entry("b", 1L));
    assertThat(tally.medianNanos()).isEqualTo(20_000_000);
  }

  @Test
  @DisplayName("a flaw counts as caught when every campaign found it")
  void all() {
    assertThat(tally(R01, Search.RANDOM, 3, 1).isCaught()).isTrue();
    assertThat(
            new StrategyResults(R01, Search.RANDOM, List.of(missed(), caught(1, "a"))).isCaught())
        .isFalse();
  }

  @Test
  @DisplayName("equal campaigns compare as 1, beyond doubt neither better nor worse")
  void equal() {
    StrategyResults random = tally(R01, Search.RANDOM, 3, 50, 7, 9);
    Ratio ratio = Ratio.of(List.of(random), List.of(random));
    assertThat(ratio).isEqualTo(new Ratio(1, 1, 1));
    assertThat(ratio.isBetter() || ratio.isWorse()).isFalse();
  }

  @Test
  @DisplayName("half the seeds in every campaign are better beyond doubt, and worse the other way")
  void better() {
    List<StrategyResults> slow = List.of(tally(R01, Search.RANDOM, 20, 60, 8, 40));
    List<StrategyResults> fast = List.of(tally(R01, Search.PCT, 10, 30, 4, 20));
    assertThat(Ratio.of(slow, fast).value()).isEqualTo(2, within(1e-9));
    assertThat(Ratio.of(slow, fast).isBetter()).isTrue();
    assertThat(Ratio.of(fast, slow).value()).isEqualTo(0.5, within(1e-9));
    assertThat(Ratio.of(fast, slow).isWorse()).isTrue();
  }

  /** The seeds until a failure are geometric; the second strategy needs half as many on average. */
  @ParameterizedTest
  @CsvSource({
    "2, 30, 0.97",
    "3, 30, 1",
    "5, 30, 0.97",
    "20, 30, 0.97",
    "5, 2, 0.97",
    "20, 2, 0.97"
  })
  void theIntervalCoversTheTrueRatioAsOftenAsItSays(int campaigns, int meanSeeds, double atMost) {
    Random random = new Random(campaigns);
    IntFunction<int[]> draw =
        mean ->
            random
                .doubles(campaigns)
                .mapToInt(u -> 1 + (int) (Math.log(1 - u) / Math.log(1 - 1.0 / mean)))
                .toArray();
    int trials = 2000;

    long covering =
        Stream.generate(() ->
                Ratio.of(
                    List.of(tally(R01, Search.RANDOM, draw.apply(2 * meanSeeds))),
                    List.of(tally(R01, Search.PCT, draw.apply(meanSeeds)))))
            .limit(trials)
            .filter(ratio -> ratio.low() <= 2 && 2 <= ratio.high())
            .count();

    assertThat((double) covering / trials).isBetween(0.935, atMost);
  }

  @Test
  void oneCampaignGivesNoInterval() {
    Ratio ratio =
        Ratio.of(List.of(tally(R01, Search.RANDOM, 90)), List.of(tally(R01, Search.PCT, 3)));

    assertThat(ratio.hasInterval()).isFalse();
    assertThat(ratio.isBetter()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, 12.706", "2, 4.303", "3, 3.182", "4, 2.776", "19, 2.093", "1000, 1.962"})
  void theCriticalValuesAreThoseOfTheTables(int degreesOfFreedom, double t) {
    assertThat(StudentT.criticalValue(0.95, degreesOfFreedom)).isCloseTo(t, within(0.001));
  }

  @Test
  @DisplayName("one lucky campaign leaves doubt")
  void doubt() {
    Ratio ratio =
        Ratio.of(
            List.of(tally(R01, Search.RANDOM, 10, 10, 10, 100)),
            List.of(tally(R01, Search.PCT, 11, 12, 11, 10)));
    assertThat(ratio.value()).isGreaterThan(2);
    assertThat(ratio.low()).isLessThan(1);
    assertThat(ratio.isBetter()).isFalse();
  }

  @Test
  @DisplayName("over several flaws the geometric mean counts, so none outweighs the others")
  void geometricMean() {
    List<StrategyResults> random =
        List.of(tally(R01, Search.RANDOM, 40, 40), tally(R04, Search.RANDOM, 1, 1));
    List<StrategyResults> other =
        List.of(tally(R01, Search.PCT, 10, 10), tally(R04, Search.PCT, 4, 4));
    assertThat(Ratio.of(random, other).value()).isEqualTo(1, within(1e-9));
  }

  @Test
  @DisplayName("a flaw that a campaign misses, a false alarm, or nothing tried, is wanting")
  void wanting() {
    StrategyResults good = tally(R01, Search.RANDOM, 1, 2, 3, 4);
    StrategyResults bad =
        new StrategyResults(R04, Search.RANDOM, List.of(missed(), caught(1, "a")));
    StrategyResults lost = new StrategyResults(R04, Search.PCT, List.of(missed(), missed()));
    assertThat(score(List.of(good), 0).isWanting()).isFalse();
    assertThat(score(List.of(good, bad), 0).isWanting()).isTrue();
    assertThat(score(List.of(good, lost), 0).isWanting()).isFalse();
    assertThat(score(List.of(good), 1).isWanting()).isTrue();
    assertThat(score(List.of(good), new SeedCounts(0, 0, 49, 1)).isWanting()).isTrue();
  }

  private static Score score(List<StrategyResults> tallies, long failed) {
    return score(tallies, new SeedCounts(49 - failed, failed, 0, 1));
  }

  private static Score score(List<StrategyResults> tallies, SeedCounts counts) {
    ControlRunResult patrol =
        new ControlRunResult(
            Search.RANDOM, Optional.empty(), counts, List.<FailureGroup>of(), 10, 1);
    return new Score(
        plan(ScorePlan.FIRST_REPORTED_SEED, Search.RANDOM),
        tallies,
        List.of(patrol),
        new TreeMap<>());
  }

  @Test
  @DisplayName("the table shows flaws, strategies with what the intervals tell, and the rest")
  void table() {
    List<StrategyResults> tallies =
        List.of(
            tally(R01, Search.RANDOM, 20, 60, 8, 40),
            tally(R01, Search.PCT, 10, 30, 4, 20),
            tally(R04, Search.RANDOM, 4, 4, 4, 4),
            tally(R04, Search.PCT, 4, 4, 4, 4));
    ControlRunResult plain = patrol(Optional.empty(), new SeedCounts(48, 0, 1, 1));
    ControlRunResult around = patrol(Optional.of("any"), new SeedCounts(20, 0, 0, 0));
    ControlRunResult more = patrol(Optional.of("other"), new SeedCounts(5, 0, 0, 0));
    Score score =
        new Score(
            plan(1, Search.RANDOM, Search.PCT),
            tallies,
            List.of(plain, around, more),
            new TreeMap<>(
                Map.of(
                    "R01",
                    List.of(
                        new ShrunkFailureSize(21, 3_000_000),
                        new ShrunkFailureSize(34, 1_000_000),
                        new ShrunkFailureSize(9, 7_000_000)))));
    assertThat(ScoreTable.of(first(), score, "1.0", "faultline score", "a machine").lines())
        .contains(
            "    ./faultline fuzz raft/any --set system.flaw=R01",
            "**1 of 2 flaws are found in each of 2 campaigns within 100 seeds, half of the flaws"
                + " within 7.**",
            "| R01 | 30 % | 25 % | 7 | 7 | 30 |  | 0.042 s | a 1×, b 1× |",
            "| R04 | 0.5 % | 0 % | > 100 | > 100 | > 100 | 2 |  |  |",
            "Half of the flaws are found within 0.042 s of one thread's CPU time, in a warm JVM.",
            "The correct protocol: 200 seeds, 0 false alarms, 0 undecided, 1 idle.",
            "Some of these seeds were used for tuning, so the figures are optimistic.",
            "| R01 | 20 | 8 to 40 | 60 |  | 20 ms | 3 ms | 21, 34 | a 4× |",
            "| R04 | 4 | 4 to 4 | 4 |  | 4 ms |  |  | a 4× |",
            "| R01 | 20 | 10 | **2.00 (2.00 to 2.00)** |",
            "| R04 | 4 | 4 | 1.00 (1.00 to 1.00) |",
            "- R01: Commits by counting.",
            "- R04: Forgets votes.",
            "- R04 is drawn from the section `fuzz` of `any`.",
            "| random | freely | 50 | 0 | 1 | 1 | 2,000,000 |",
            "| random | around flaws | 25 | 0 | 0 | 0 | 2,000,000 |",
            "Around flaws: 25 seeds under the conditions of each flaw that is drawn from a section"
                + " `fuzz`.");
  }

  @Test
  @DisplayName("the default campaign may miss a flaw that needs circumstances of its own")
  void special() {
    assertThat(first().isWanting(flaw -> flaw.equals(R04))).isFalse();
    assertThat(first().isWanting(flaw -> flaw.equals(R01))).isTrue();
  }

  @Test
  void aMissCountsAsTheLongestCpuTime() {
    OptionalLong missed = OptionalLong.empty();

    assertThat(
            DefaultCampaignResults.median(List.of(missed, OptionalLong.of(9), OptionalLong.of(2))))
        .hasValue(9);
    assertThat(DefaultCampaignResults.median(List.of(missed, OptionalLong.of(2), missed)))
        .isEmpty();
    assertThat(DefaultCampaignResults.median(List.of())).isEmpty();
  }

  private static DefaultScore first() {
    DefaultPlan plan =
        new DefaultPlan(
            Protocols.installed().require("raft"),
            List.of(R01, R04),
            new DefaultCampaignBase("raft/any", ANY),
            2,
            MOST,
            1,
            1,
            0);
    DefaultCampaignResults found =
        new DefaultCampaignResults(
            R01,
            List.of(
                new DefaultCampaignResult(
                    caught(30, "a"), 40, 10, 2, OptionalLong.of(1_500_000_000), Optional.empty()),
                new DefaultCampaignResult(
                    caught(7, "b"), 20, 10, 3, OptionalLong.of(42_000_000), Optional.empty())));
    DefaultCampaignResults never =
        new DefaultCampaignResults(
            R04,
            List.of(
                new DefaultCampaignResult(
                    missed(), 0, 0, 0, OptionalLong.empty(), Optional.empty()),
                new DefaultCampaignResult(
                    missed(), 1, 1, 0, OptionalLong.empty(), Optional.empty())));
    return new DefaultScore(plan, List.of(found, never), new SeedCounts(199, 0, 0, 1), List.of());
  }

  private static ControlRunResult patrol(Optional<String> profile, SeedCounts counts) {
    return new ControlRunResult(
        Search.RANDOM, profile, counts, List.of(), 12_000_000, 6_000_000_000L);
  }
}
