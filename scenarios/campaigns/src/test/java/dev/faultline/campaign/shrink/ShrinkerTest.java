package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.LockingTestProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class ShrinkerTest {
  private static final String CALM = "duration: 1s\nsystem: { protocol: raft }\n";

  /**
   * The steps allowed are two and a half times the length of the shortest counter-example that
   * breadth-first model checking found (Tang and others, "SandTable", EuroSys 2024).
   */
  @ParameterizedTest(name = "{0} shows in at most {2} steps")
  @CsvSource({
    "raft/flaw-r01-commit-by-counting, raft/commit-own-term, 32",
    "raft/flaw-r07-old-vote, raft/election-safety, 17",
    "raft/flaw-r13-match-set-back, raft/match-grows, 22",
    "raft/flaw-r14-stuck-commit, raft/commit-follows-majority, 32",
    "raft/flaw-r24-read-without-quorum, linearizable, 22",
  })
  void whatIsLeftIsShortPassesWithoutTheBugAndReadsBackEqual(String name, String check, int steps) {
    Scenario failing = Failing.library(name);
    ShrinkResult minimal = Failing.shrink(failing);
    Scenario scenario = minimal.scenario();

    assertThat(minimal.violation().check()).isEqualTo(check);
    assertThat(minimal.steps()).hasSizeLessThanOrEqualTo(steps);
    assertThat(scenario.faults().size() + scenario.operations().size()).isLessThanOrEqualTo(4);
    assertThat(FaultBudgetCheck.permits(scenario, Failing.PROTOCOLS)).isTrue();
    assertThat(minimal.end()).isEqualTo(ShrinkResult.End.SMALLEST);

    String text =
        MinimalScenarioFormatter.of(minimal, Failing.PROTOCOLS, "./faultline replay minimal.yaml");
    assertThat(Failing.text(text)).as(text).isEqualTo(scenario);
    assertThat(run(scenario).violations().getFirst().check()).isEqualTo(check);
    assertThat(run(withoutFlaw(scenario)).verdict()).as(text).isEqualTo(Verdict.PASS);
  }

  @Test
  void theSameScenarioGivesTheSameResult() {
    Scenario failing = Failing.library("raft/flaw-r13-match-set-back");

    assertThat(Failing.shrink(failing)).isEqualTo(Failing.shrink(failing));
  }

  @Test
  void randomVariationsStopWhenTheyNoLongerGain() {
    ShrinkResult minimal = Failing.shrink(Failing.library("raft/flaw-r13-match-set-back"));

    assertThat(minimal.end()).isEqualTo(ShrinkResult.End.SMALLEST);
    assertThat(minimal.runs()).isLessThan(2_500);
  }

  /** Its own run fails after 41 000 events, and cutting that leaves 27 steps. */
  @Test
  void aVeryLongRunIsShrunkFromAShortOneThatACampaignWouldDraw() {
    Scenario written = Failing.library("raft/minority-partition");
    ShrinkResult minimal =
        Failing.shrink(
            written.edited(draft -> draft.system = written.system().withFlaw(Optional.of("R30"))));

    assertThat(minimal.violation().check()).isEqualTo("raft/executed-once");
    assertThat(minimal.steps()).hasSizeLessThan(15);
  }

  @Test
  void aDrawnCandidateHasOnlyTheChecksOfTheFailure() {
    ScenarioWithResult sample =
        Failing.run(
            Failing.text(
                "duration: 1s\nsystem: { protocol: raft }\nworkload: { service: kv }\nchecks: [linearizable]"));
    ShrinkCandidateRunner runner = Failing.anyRunner();

    Scenario drawn =
        new SwarmCandidateGenerator(Failing.PROTOCOLS)
            .from(sample, RunTrace.of(sample, runner), runner)
            .apply(new KeyedRandom(1));

    assertThat(drawn.checks()).isEqualTo(sample.scenario().checks());
  }

  @Test
  void fewRunsGiveALargerResultAndSaySo() {
    Shrinker hasty =
        new Shrinker(Failing.PROTOCOLS, "9.9", new ShrinkLimits(10, Duration.ofMinutes(10)));
    ShrinkResult minimal =
        hasty.shrink(Failing.library("raft/flaw-r13-match-set-back")).orElseThrow();

    assertThat(minimal.runs()).isBetween(1L, 10L);
    assertThat(minimal.end()).isEqualTo(ShrinkResult.End.OUT_OF_RUNS);
    assertThat(minimal.violation().check()).isEqualTo("raft/match-grows");
  }

  @Test
  void aLimitOfTimeOnlyCuts() {
    Shrinker hurried = new Shrinker(Failing.PROTOCOLS, "9.9", new ShrinkLimits(10, Duration.ZERO));
    ShrinkResult minimal =
        hurried.shrink(Failing.library("raft/flaw-r13-match-set-back")).orElseThrow();

    assertThat(minimal.end()).isEqualTo(ShrinkResult.End.OUT_OF_TIME);
    assertThat(minimal.violation().check()).isEqualTo("raft/match-grows");
  }

  @Test
  void whatBreaksNoCheckCannotBeMadeSmall() {
    Shrinker shrinker = new Shrinker(Failing.PROTOCOLS, "9.9", Failing.EFFORT);

    assertThat(shrinker.shrink(Failing.text(CALM + "checks: [raft/election-safety]\n"))).isEmpty();
  }

  @Test
  @DisplayName("what is wrong only when the system has come to rest stays so when it is shrunk")
  void whatIsLeftAtRest() {
    Protocols locks = Protocols.of(List.of(new LockingTestProtocol()));
    Scenario failing =
        new ScenarioLoader(locks)
            .parse(
                """
                duration: 2s
                seed: 5
                system: { protocol: locks }
                workload: { service: register, clients: 3, rate: 30/s, mix: { write: 100% } }
                network: { loss: 5% }
                """,
                "locks.yaml", List.of());
    ShrinkResult minimal =
        new Shrinker(locks, "9.9", new ShrinkLimits(4_000, Duration.ofMinutes(10)))
            .shrink(failing)
            .orElseThrow();
    String text = MinimalScenarioFormatter.of(minimal, locks, "./faultline replay minimal.yaml");

    assertThat(minimal.violation().check()).isEqualTo("locks/nothing-held");
    assertThat(minimal.scenario().recovery()).isEqualTo(HealingPolicy.ALL);
    assertThat(minimal.scenario().faults()).as(text).hasSizeLessThanOrEqualTo(1);
    assertThat(minimal.scenario().operations()).as(text).hasSizeLessThanOrEqualTo(1);
    assertThat(text).contains("# The violation appears once the faults are over");
  }

  @Test
  @DisplayName("a minimal scenario that no longer fails is looked for under other seeds and times")
  void whatWasFoundIsFoundAgain() {
    ShrinkResult minimal = Failing.shrink(Failing.library("raft/flaw-r13-match-set-back"));
    Scenario lost =
        LongStream.range(4_711, 4_811)
            .mapToObj(minimal.scenario()::withSeed)
            .filter(other -> run(other).violations().isEmpty())
            .findFirst()
            .orElseThrow();

    ShrinkResult again = Failing.shrink(lost);

    assertThat(again.violation().check()).isEqualTo("raft/match-grows");
    assertThat(Found.isMissedBy(run(again.scenario()))).isFalse();
  }

  private static Scenario withoutFlaw(Scenario scenario) {
    return scenario.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty()));
  }

  private static RunResult run(Scenario scenario) {
    PreparedRun run = scenario.prepare(Failing.PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }
}
