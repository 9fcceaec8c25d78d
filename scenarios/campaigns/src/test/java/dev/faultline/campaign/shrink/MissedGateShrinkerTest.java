package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.workload.Arrivals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class MissedGateShrinkerTest extends LoadShrinkingFixture {
  private static final String FAILOVER =
      """
      duration: 8s
      system: { protocol: raft, nodes: 3, config: { heartbeat: 5ms, electionTimeout: 500ms..1s } }
      workload: { service: kv, clients: 4, rate: 50/s, timeout: 3s }
      faults: [{ at: 3s, for: 3s, crash: { target: leader } }]
      checks: [{ %s }]
      """;

  private static final String SLOW_FAILOVER = FAILOVER.formatted("timeToRecover: '< 400ms'");

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(Failing.PROTOCOLS).run(scenario).result();
  }

  private static Scenario recording(Scenario scenario) {
    return scenario.recording(run(scenario), "9.9");
  }

  /** With the shorter timeouts another node leads, and a failover still takes half a second. */
  @Test
  void aRepeatedCrashOfTheLeaderFailsUntilFailoverIsFast() {
    Scenario failing =
        Failing.text(
            """
            seed: 5
            duration: 10s
            system: { protocol: raft, nodes: 3, config: { heartbeat: 100ms, electionTimeout: 500ms..1s } }
            workload: { service: kv, clients: 4, rate: 50/s, open: unlimited, timeout: 3s }
            faults: [{ every: 4s, from: 3s, for: 2s, crash: { target: leader } }]
            checks: [{ timeToRecover: '< 400ms' }]
            """);

    String file = replayed(shrink(failing, 1000));

    assertThat(run(Failing.text(file.replace("500ms..1s", "500ms..501ms"))).verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertThat(run(Failing.text(file.replace("500ms..1s", "150ms..200ms"))).verdict())
        .isEqualTo(Verdict.PASS);
  }

  /** The follower that rejoins deposes n1. Without that, the crash of n1 would be the leader's. */
  @Test
  void anotherFaultMustNotTakeTheBlame() {
    Scenario failing =
        Failing.text(
            """
            seed: 5
            duration: 14s
            system: { protocol: raft, nodes: 3, config: { heartbeat: 100ms, electionTimeout: 500ms..1s } }
            workload: { service: kv, clients: 4, rate: 50/s, open: unlimited, timeout: 3s }
            faults:
              - { at: 2s, for: 3s, partition: { isolate: n3 } }
              - { at: 10s, for: 2s, crash: { target: n1 } }
            checks: [{ timeToRecover: '< 400ms' }]
            """);

    assertThat(shrink(failing, 1000).scenario().faults())
        .map(fault -> fault.effect().kind().word())
        .containsExactly("partition");
  }

  @ParameterizedTest
  @CsvSource({"'at: 3s', target: leader", "'every: 4s, from: 3s', all faults name nodes"})
  void aFileThatIsTooLargeForAScenarioKeepsItsRolesOrSaysSo(String timing, String expected) {
    Arrivals times =
        new Arrivals.Times(
            LongStream.range(0, 90_000).mapToObj(i -> Duration.ofNanos(i * 20_000_001)).toList());
    Scenario failing =
        Failing.text(SLOW_FAILOVER.replace("at: 3s", timing))
            .edited(draft ->
                draft.workload =
                    draft.workload.map(load -> load.withArrivals(Optional.empty(), times)));

    assertThat(replayed(shrink(failing, 1000))).contains("recorded:", "crash:", expected);
  }

  /** Only the server that returns from its long absence can bring deleted rows back. */
  @Test
  void aLowerLimitKeepsTheFaultsThatItNeedsToPass() {
    Scenario failing =
        Scenarios.load("quorum-store/gc-grace", "system.config.gc_grace_seconds=864000");

    Scenario minimal = shrink(failing, 1000).scenario();

    Scenario fixed =
        minimal.edited(draft -> draft.system = Scenarios.load("quorum-store/gc-grace").system());
    assertThat(run(fixed).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aLowerLimitThatAFaultBreaksLosesTheOtherFaults() {
    ShrinkResult minimal =
        shrink(
            """
            duration: 4s
            system: { protocol: mqtt, config: { qos: 1 } }
            workload: { clients: 2, rate: 20/s, timeout: 5s }
            faults:
              - { at: 500ms, for: 1s, clock: { target: c1, jump: 1ms } }
              - { at: 0s, for: 2s, crash: { target: s1 } }
            checks: [{ figure: { deliveredShare: '>= 80%' } }]
            """,
            1000);

    assertThat(minimal.scenario().faults())
        .map(fault -> fault.effect().kind().word())
        .containsExactly("crash");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "workload: { service: kv, clients: 2, rate: 20/s }"})
  void aMissedMinimumOfFactsKeepsTheRunThatIsToReachIt(String workload) {
    Scenario failing =
        Failing.text(
            """
            duration: 4s
            system: { protocol: raft, nodes: 3 }
            faults: [{ at: 2s, for: 1s, crash: { target: follower } }]
            checks: [{ facts: { BecameLeader: '>= 2' } }]
            """
                + workload);

    String fixed = replayed(shrink(failing, 1000)).replace("target: follower", "target: leader");

    assertThat(run(Failing.text(fixed)).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aForbiddenMessageShrinksToAFewOperations() {
    ShrinkResult minimal =
        shrink(
            """
            duration: 1s
            system: { protocol: two-phase-commit }
            workload: { service: txn, clients: 2, rate: 20/s }
            checks: [{ messages: { Prepare: '<= 0' } }]
            """,
            300);

    assertThat(minimal.scenario().operations()).hasSizeBetween(1, 3);
  }

  @Test
  void aGateIsNoInvariantEvenIfItsNameHasASlash() {
    Check gate =
        new Check.Limit(
            new MetricThreshold(Optional.empty(), List.of("/orders"), "lag", List.of()));
    Scenario scenario =
        Failing.text(SLOW_FAILOVER)
            .edited(draft -> draft.checks = List.of(new Check.Rules("raft"), gate));
    String name = scenario.thresholds().getFirst().name();

    assertThat(name).contains("/");
    assertThat(new FailureToPreserve(name, "", Optional.empty(), false).among(scenario))
        .containsExactly(gate);
  }

  @Test
  void handwrittenOperationsAllStay() {
    Scenario listed =
        recording(Failing.text(SLOW_FAILOVER)).edited(draft -> draft.recorded = Optional.empty());

    ShrinkResult minimal = shrink(listed, 1000);

    assertThat(minimal.scenario().operations()).isEqualTo(listed.operations()).isNotEmpty();
    assertThat(minimal).matches(ShrinkResult::keepsLoad).matches(ShrinkResult::hasOnlyFewerFaults);
    replayed(minimal);
  }

  @Test
  void aMissedGateKeepsTheRoleOfAFaultAndTheDefaultHistory() {
    ShrinkResult minimal = shrink(SLOW_FAILOVER, 1000);

    assertThat(replayed(minimal)).contains("target: leader").doesNotContain("history");
  }

  @Test
  void onlyTheScenarioThatGivesTheSameRunIsTheOriginOfARecording() {
    Scenario failing = Failing.text(SLOW_FAILOVER);
    Scenario passing = Failing.text(FAILOVER.formatted("timeToRecover: '< 4s'"));
    Shrinker shrinker = new Shrinker(Failing.PROTOCOLS, "9.9", Failing.EFFORT);

    assertThat(shrinker.isOriginOfMissedGate(failing, recording(failing))).isTrue();
    assertThat(shrinker.isOriginOfMissedGate(failing.withSeed(2), recording(failing))).isFalse();
    assertThat(shrinker.isOriginOfMissedGate(passing, recording(failing))).isFalse();
    assertThat(shrinker.isOriginOfMissedGate(passing, recording(passing))).isFalse();
  }

  @Test
  void aLimitOnDuplicatesShrinksToAFewOperations() {
    ShrinkResult minimal =
        shrink(
            """
            duration: 2s
            system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { balancers: { attemptTimeout: 5ms, retries: { on: [timeout] } } } }
            workload: { clients: 2, rate: 20/s, work: 10ms }
            checks: [{ executedTwice: '<= 0' }]
            """,
            300);

    assertThat(minimal.scenario().operations()).hasSizeBetween(1, 3);
  }

  /** One of four servers is down for 6 s. The fix is to retry its requests on another. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "availability: { atLeast: 90% }",
        "availability: { atLeast: 90%, window: 4s }",
        "latency: { p90: '< 500ms' }",
        "outcomes: { timedOut: '< 5%' }",
        "requestsLost: '< 30'",
        "timeToRecover: '< 4s'",
        "errorBudget: '< 0.03%'"
      })
  void aMissedServiceLevelKeepsItsSystemAndLoadAndPassesOnceFixed(String gate) {
    Scenario failing =
        Failing.text(
            """
            duration: 10s
            system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { policy: round-robin, workers: 8 } }
            workload: { clients: 2, rate: 40/s, arrivals: constant, work: 10ms, timeout: 1s }
            slo: { availability: 99.9%% }
            faults:
              - { at: 1s, for: 1s, clock: { target: s2, jump: 1ms } }
              - { at: 2s, for: 6s, crash: { target: s1 } }
            checks: [{ %s }]
            """
                .formatted(gate));

    ShrinkResult minimal = shrink(failing, 1000);

    assertThat(minimal.after().faults()).isEqualTo(1);
    assertThat(minimal.scenario())
        .returns(failing.system(), Scenario::system)
        .returns(failing.workload(), Scenario::workload)
        .returns(failing.duration(), Scenario::duration);
    String fixed =
        replayed(minimal)
            .replace(
                "workers: 8",
                "workers: 8, balancers: { attemptTimeout: 50ms, retries: { on: [timeout] } }");
    assertThat(run(Failing.text(fixed)).verdict()).isEqualTo(Verdict.PASS);
  }
}
