package dev.faultline.campaign.likelihood;

import static dev.faultline.campaign.likelihood.CoinProtocol.FIRST_COIN;
import static dev.faultline.campaign.likelihood.CoinProtocol.SECOND_COIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Budget;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Result;
import dev.faultline.check.Verdict;
import dev.faultline.execution.Progress;
import dev.faultline.reports.page.Likelihood;
import dev.faultline.reports.page.Likelihood.Point;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class LikelihoodAnalysisTest {
  private static final Budget AMPLE = Budget.ofRuns(3_000);

  private static Result analyse(Scenario scenario, Budget budget, int jobs) {
    CancellableTasks tasks =
        new CancellableTasks(() -> false, jobs, Duration.ofMinutes(5), Duration.ZERO);
    return new LikelihoodAnalysis(Scenarios.PROTOCOLS, tasks, budget)
        .of(scenario, Optional.empty(), Progress.NONE)
        .orElseThrow();
  }

  /** Checks that the passing run passes after it was written and read. */
  private static Scenario assertPasses(Result result) {
    Scenario saved =
        Scenarios.parse(
            new ScenarioWriter(Scenarios.PROTOCOLS)
                .print(result.passing().orElseThrow(), Optional.empty()));
    assertThat(Scenarios.run(saved).verdict()).isEqualTo(Verdict.PASS);
    return saved;
  }

  @Test
  void aJumpNamesItsEventAndItsDecisionWithAnyNumberOfJobs() {
    Scenario scenario = Scenarios.load("raft/flaw-r40-late-sync");
    Result result = analyse(scenario, AMPLE, 1);

    assertThat(result.likelihood().jumps())
        .hasSize(2)
        .last()
        .satisfies(jump -> {
          assertThat(jump.text()).isEqualTo("crash n3");
          assertThat(jump.decisions()).containsExactly("which unsynced writes survive");
          assertThat(jump.before().event()).isEqualTo(jump.after().event() - 1);
          assertThat(jump.before().high()).isLessThan(jump.after().low());
        });
    assertThat(result.complete()).isTrue();
    assertThat(analyse(scenario, AMPLE, 3).likelihood()).isEqualTo(result.likelihood());
  }

  @Test
  void theJumpsAndSharesOfAProtocolWithKnownProbabilitiesAreFound() {
    Protocols protocols = Protocols.of(List.of(new CoinProtocol()));
    Scenario coins =
        new ScenarioLoader(protocols)
            .parse(
                "{ name: coins, duration: 1s, system: { protocol: coins, nodes: 1 } }",
                "coins",
                List.of());
    CancellableTasks tasks =
        new CancellableTasks(() -> false, 1, Duration.ofMinutes(5), Duration.ZERO);
    LikelihoodAnalysis analysis = new LikelihoodAnalysis(protocols, tasks, AMPLE);
    List<Likelihood> failures =
        LongStream.iterate(1, seed -> seed + 1)
            .mapToObj(seed -> analysis.of(coins.withSeed(seed), Optional.empty(), Progress.NONE))
            .flatMap(Optional::stream)
            .limit(10)
            .map(Result::likelihood)
            .toList();
    List<Long> jumps =
        failures.stream()
            .flatMap(failure -> failure.jumps().stream())
            .map(jump -> jump.after().event())
            .toList();
    List<Point> points = failures.stream().flatMap(failure -> failure.curve().stream()).toList();

    assertThat(jumps).containsOnly(FIRST_COIN, SECOND_COIN).hasSizeGreaterThanOrEqualTo(18);
    assertThat(points)
        .filteredOn(point -> {
          double share = point.event() < FIRST_COIN ? 0.1 : point.event() < SECOND_COIN ? 0.5 : 1;
          return share < point.low() || share > point.high();
        })
        .hasSizeLessThan(points.size() / 10);
  }

  @Test
  void ifEveryForkFailsAndNoFaultIsListedAnOperationIsRemoved() {
    Result result = analyse(Scenarios.load("redlock/flaw-l05-no-owner-check"), AMPLE, 2);
    Likelihood.PassingRun passing = result.likelihood().passing().orElseThrow();

    assertThat(passing.change()).startsWith("without the operation of c2 at 1.200 s");
    assertThat(passing.onlyFailing().getFirst().text()).startsWith("c2 begins Hold");
    assertThat(assertPasses(result).operations()).hasSize(1);
  }

  @Test
  void theTargetOfAFaultIsDecidedAtTheFaultsOwnEvent() {
    Result result = analyse(Scenarios.load("raft/flaw-r01-commit-by-counting"), AMPLE, 2);

    assertThat(result.likelihood().jumps())
        .anySatisfy(jump -> {
          assertThat(jump.text()).startsWith("partition n2 n3");
          assertThat(jump.decisions()).containsExactly("the target of the fault");
        });
    assertThat(result.likelihood().fixed()).endsWith("settings and 2 fault rules.");
  }

  @Test
  void theNearestPassingRunLacksTheLatestFaultThatMatters() {
    Result result =
        analyse(Scenarios.load("raft/flaw-r04-forgotten-vote"), new Budget(12, 100_000), 1);
    Likelihood.PassingRun passing = result.likelihood().passing().orElseThrow();

    assertThat(passing.change()).isEqualTo("without crash n1 (other invariants are off)");
    assertThat(passing.onlyFailing().getFirst().timeNanos() / 1_000_000).isEqualTo(8_146);
    assertThat(passing.onlyFailing().getFirst().text()).isEqualTo("crash n1");
    assertThat(passing.onlyFailing())
        .noneMatch(row -> row.text().contains("n2 receives Vote from n1"));
    assertThat(assertPasses(result).faults().stream().map(Fault::id))
        .hasSize(result.failure().actions().size() - 1)
        .doesNotContain(passing.removedFault().orElseThrow());
    assertThat(result.likelihood().remarks())
        .singleElement()
        .asString()
        .startsWith("No share was measured");
  }

  @Test
  void withoutAFaultToRemoveAForkIsTheNearestPassingRun() {
    Result result = analyse(Scenarios.load("paxos/flaw-p06-counted-across-ballots"), AMPLE, 2);
    Likelihood.PassingRun passing = result.likelihood().passing().orElseThrow();

    assertThat(passing.removedFault()).isEmpty();
    assertThat(passing.change()).startsWith("with other random draws after event ");
    assertThat(passing.onlyFailing()).isNotEmpty();
    assertThat(passing.onlyPassing())
        .isNotEmpty()
        .doesNotContainAnyElementsOf(passing.onlyFailing());
    assertPasses(result);
  }

  @Test
  void aLivenessFailureIsForkedToTheEndAndAFlatCurveSaysSo() {
    Result result = analyse(Scenarios.load("primary-backup/flaw-a20-no-takeover"), AMPLE, 2);

    assertThat(result.horizon()).isEmpty();
    assertThat(result.likelihood().measure()).contains("violate liveness in the whole run");
    assertThat(result.likelihood().remarks())
        .singleElement()
        .asString()
        .startsWith("No jump: all 30 forks fail");
    assertPasses(result);
  }

  @Test
  void aHistoryIsCheckedAtTheHorizon() {
    Result result = analyse(Scenarios.load("coordination/flaw-z23-cached-read"), AMPLE, 2);
    List<Point> curve = result.likelihood().curve();

    assertThat(result.likelihood().measure()).contains("violate linearizable by ");
    assertThat(curve.getFirst().share()).isBetween(0.5, 0.99);
    assertThat(curve.getLast().share()).isEqualTo(1);
    assertThat(result.likelihood().remarks())
        .singleElement()
        .asString()
        .startsWith("No jump: no single event");
    assertPasses(result);
  }

  @Test
  void aShrunkScenarioIsExtendedSoThatSlowerForksStillFail() {
    Scenario cut =
        Scenarios.load(
            "paxos/flaw-p01-forgotten-promise",
            "found={ check: paxos/promises-grow, version: test, witness: [a promise] }");
    Duration end = Duration.ofNanos(Scenarios.run(cut).violations().getFirst().time() + 1);
    Result result = analyse(cut.edited(draft -> draft.duration = end), AMPLE, 2);

    assertThat(result.horizon()).contains(end.minusNanos(1).plusMillis(500));
    assertThat(result.likelihood().curve().getFirst().share()).isGreaterThan(0.9);
    assertThat(assertPasses(result).duration()).isGreaterThan(end);
  }

  @Test
  void theSearchStopsAtEitherLimitAndSaysSo() {
    Scenario scenario = Scenarios.load("raft/flaw-r40-late-sync");
    for (Budget budget : List.of(Budget.ofRuns(200), new Budget(3_000, 60_000))) {
      Result result = analyse(scenario, budget, 2);

      assertThat(result.runs()).isBetween(100L, 200L);
      assertThat(result.complete()).isFalse();
      assertThat(result.likelihood().remarks()).singleElement().asString().contains("cut short");
    }
  }

  @Test
  void theIntervalIsWilsons() {
    Point point = Point.of(1, 0, 81, 263);

    assertThat(point.low()).isCloseTo(0.2553, within(1e-4));
    assertThat(point.high()).isCloseTo(0.3662, within(1e-4));
    assertThat(Point.of(1, 0, 30, 30).text()).isEqualTo("100 % (88–100)");
  }
}
