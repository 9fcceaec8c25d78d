package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.workload.Arrivals;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class HeavyLoadFailureShrinkerTest {
  private static final String STUCK =
      """
      duration: 10s
      system:
        protocol: balancer
        nodes: { servers: 4, balancers: 2 }
        config: { policy: round-robin, recoverWithin: 3s }
      workload: { clients: 4, rate: 320/s, work: 10ms, timeout: 300ms }
      faults:
        - { at: 1s, for: 10ms, pause: { target: s2 } }
        - { at: 2s, for: 7s, slow: { target: s4, factor: 20x } }
      checks: [balancer]
      """;

  private static Minimal shrink(String text, long runs) {
    return shrink(Failing.text(text), runs);
  }

  private static Minimal shrink(Scenario scenario, long runs) {
    return new Shrinker(Failing.PROTOCOLS, "9.9", Failing.EFFORT.withRuns(runs))
        .shrink(scenario)
        .orElseThrow();
  }

  /** The text of its file, which loads and gives the same run. */
  private static String replayed(Minimal minimal) {
    String text = MinimalScenarioFormatter.of(minimal, Failing.PROTOCOLS, "replay");
    RunResult again = new SeedRunner(Failing.PROTOCOLS).run(Failing.text(text)).result();
    assertThat(again.fingerprint()).isEqualTo(minimal.result().fingerprint());
    assertThat(again.violations().getFirst().check()).isEqualTo(minimal.violation().check());
    return text;
  }

  @Test
  void aFailureThatNeedsItsLoadKeepsASmallerGenerator() {
    Minimal minimal = shrink(STUCK, 1000);

    assertThat(minimal.keepsLoad()).isTrue();
    assertThat(minimal.isCutShort()).isFalse();
    assertThat(minimal.after().faults()).isEqualTo(1);
    assertThat(minimal.before().servers()).isEqualTo(4);
    assertThat(minimal.after().servers()).isLessThan(4);
    assertThat(minimal.after().operations()).isLessThan(minimal.before().operations() / 4);
    assertThat(replayed(minimal).lines()).hasSizeLessThan(25);
  }

  @Test
  void aLongListOfArrivalsThatStaysStillLoads() {
    Arrivals times =
        new Arrivals.Times(
            LongStream.range(0, 90_000).mapToObj(i -> Duration.ofNanos(i * 3_125_001)).toList());
    Scenario listed =
        Failing.text(STUCK)
            .edited(draft ->
                draft.workload =
                    draft.workload.map(load -> load.withArrivals(Optional.empty(), times)));

    assertThat(replayed(shrink(listed, 1)).length()).isGreaterThan(1 << 20);
    assertThat(replayed(shrink(listed, 1000)).lines()).hasSizeLessThan(25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"100ms", "100s"})
  void aFailureThatNeedsNoLoadBecomesOneRequestThroughOneBalancer(String duration) {
    Minimal minimal =
        shrink(
            """
            duration: %s
            system: { protocol: balancer, nodes: { servers: 4, balancers: 3 }, flaw: B07 }
            workload: { clients: 4, rate: 250/s, work: 10ms, timeout: 9ms }
            checks: [balancer]
            """
                .formatted(duration),
            1000);

    assertThat(minimal.scenario().operations()).hasSize(1);
    assertThat(minimal.after().otherTiers()).containsEntry("balancers", 1);
    assertThat(replayed(minimal)).contains("asks: request 10ms");
  }

  private static final String FAILOVER =
      """
      duration: 8s
      system: { protocol: raft, nodes: 3, config: { heartbeat: 5ms, electionTimeout: 500ms..1s } }
      workload: { service: kv, clients: 4, rate: 50/s, timeout: 3s }
      faults: [{ at: 3s, for: 3s, crash: { target: leader } }]
      checks: [{ %s }]
      """;

  @Test
  void aMissedGateKeepsTheRoleOfAFaultAndTheDefaultHistory() {
    Minimal minimal = shrink(FAILOVER.formatted("timeToRecover: '< 400ms'"), 1000);

    assertThat(replayed(minimal)).contains("target: leader").doesNotContain("history");
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeToRecover: '< 400ms'", "messagesPerOperation: '< 12'"})
  void theRecordingOfAMissedGateGetsItsGeneratorBack(String gate) {
    Scenario failing = Failing.text(FAILOVER.formatted(gate));
    Scenario recording =
        failing.recording(new SeedRunner(Failing.PROTOCOLS).run(failing).result(), "9.9");

    Minimal minimal = shrink(recording, 1000);

    assertThat(recording.operations()).isNotEmpty();
    assertThat(minimal.hasOnlyFewerFaults()).isTrue();
    assertThat(minimal.scenario().system()).isEqualTo(failing.system());
  }

  @Test
  void aLimitOnDuplicatesShrinksToAFewOperations() {
    Minimal minimal =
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

    Minimal minimal = shrink(failing, 1000);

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
    assertThat(new SeedRunner(Failing.PROTOCOLS).run(Failing.text(fixed)).result().verdict())
        .isEqualTo(Verdict.PASS);
  }
}
