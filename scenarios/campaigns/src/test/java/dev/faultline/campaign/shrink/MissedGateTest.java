package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which gates keep their load, and which faults are removed from their scenarios. */
class MissedGateTest {
  private static Scenario scenario(String protocol, String gate, String... overrides) {
    return Scenarios.parse(
        """
        duration: 2s
        recovery: false
        system: { protocol: %s }
        workload: { clients: 1, rate: 5/s }
        checks: [{ %s }]
        """
            .formatted(protocol, gate),
        overrides);
  }

  /** A gate that a single occurrence misses shrinks like an invariant. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mqtt     | figure: { lost: '<= 0' }               | false
          mqtt     | figure: { lost: '< 1' }                | false
          mqtt     | figure: { lost: '<= 1' }               | true
          mqtt     | figure: { lost: '>= 1' }               | true
          mqtt     | figure: { deliveredShare: '>= 100%' }  | false
          mqtt     | figure: { deliveredShare: '>= 99%' }   | true
          mqtt     | figure: { deliveredShare: '<= 0%' }    | false
          mqtt     | figure: { deliveredShare: '<= 1%' }    | true
          mqtt     | figure: { longestDelivery: '< 1ms' }   | true
          raft     | facts: { BecameLeader: '<= 0' }        | false
          raft     | facts: { BecameLeader: '<= 1' }        | true
          raft     | facts: { BecameLeader: '>= 2' }        | true
          raft     | writesLost: '<= 0'                     | false
          balancer | executedTwice: '<= 0'                  | false
          balancer | availability: { atLeast: 90% }         | true
          """)
  void onlyAGateThatToleratesSomeOccurrencesJudgesTheLoad(
      String protocol, String gate, boolean judgesLoad) {
    Scenario scenario = scenario(protocol, gate);
    RunResult run = protocol.equals("mqtt") ? Failing.run(scenario).result() : Failing.result(1);

    assertThat(MissedGate.is(scenario.thresholds().getFirst().name(), scenario, run))
        .isEqualTo(judgesLoad);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"facts: { BecameLeader: '>= 2' } | true", "availability: { atLeast: 90% } | false"})
  void withoutClientsOnlyACountDoes(String gate, boolean judgesLoad) {
    Scenario scenario = scenario("raft", gate).edited(draft -> draft.workload = Optional.empty());

    assertThat(MissedGate.is(scenario.thresholds().getFirst().name(), scenario, Failing.result(1)))
        .isEqualTo(judgesLoad);
  }

  @Test
  void onlyTheFirstViolationCounts() {
    Scenario scenario = scenario("raft", "facts: { BecameLeader: '>= 2' }");
    Violation gate = Failing.violation("facts.BecameLeader", "");
    Violation invariant = Failing.violation("raft/match-grows", "");

    assertThat(MissedGate.in(scenario, Failing.result(1, gate, invariant))).isTrue();
    assertThat(MissedGate.in(scenario, Failing.result(1, invariant, gate))).isFalse();
    assertThat(MissedGate.in(scenario, Failing.result(1))).isFalse();
  }

  /** A lower limit that is missed without faults too may need them to pass. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft | facts: { BecameLeader: '<= 1' }      | at: 1s, crash: { target: leader }      | crash
          raft | facts: { BecameLeader: '>= 1' }      | at: 0s, crash: { target: [n1, n2] }    | crash
          raft | facts: { BecameLeader: '>= 9' }      | at: 1s, crash: { target: follower }    | clock crash
          raft | messages: { AppendEntries: '<= 1' }  | at: 1s, crash: { target: follower }    | ''
          raft | latency: { p99: '< 1us' }            | at: 1s, crash: { target: follower }    | ''
          mqtt | figure: { delivered: '>= 999' }      | at: 1900ms, crash: { target: s1 }      | clock crash
          mqtt | figure: { delivered: '<= 1' }        | at: 1900ms, crash: { target: s1 }      | ''
          """)
  void aFaultStaysIfTheFailureNeedsItOrAFixMay(
      String protocol, String gate, String fault, String kept) {
    ScenarioWithResult sample =
        Failing.run(
            scenario(
                protocol,
                gate,
                "faults=[{ at: 0s, clock: { target: c1, jump: 1ms } }, { " + fault + " }]"));

    Scenario shrunk =
        new MissedGateShrinker(
                FailureToPreserve.of(sample.result()).orElseThrow(),
                Failing.runner(sample, candidate -> true))
            .shrink(sample)
            .scenario();

    assertThat(
            shrunk.faults().stream()
                .map(each -> each.effect().kind().word())
                .collect(Collectors.joining(" ")))
        .isEqualTo(kept);
    assertThat(shrunk)
        .returns(sample.scenario().system(), Scenario::system)
        .returns(sample.scenario().workload(), Scenario::workload)
        .returns(sample.scenario().duration(), Scenario::duration);
  }

  /** Either fault alone misses the gate. The violation names the longer one. */
  @ParameterizedTest
  @CsvSource({"2s, 1s, crash", "1s, 2s, pause"})
  void theFaultThatTheViolationNamesStays(String crashed, String paused, String kept) {
    ScenarioWithResult sample =
        Failing.run(
            Scenarios.parse(
                """
                duration: 16s
                recovery: false
                system: { protocol: raft, nodes: 1 }
                workload: { clients: 1, rate: 20/s, timeout: 3s }
                faults:
                  - { at: 2s, for: %s, crash: { target: n1 } }
                  - { at: 10s, for: %s, pause: { target: n1 } }
                checks: [{ timeToRecover: '< 500ms' }]
                """
                    .formatted(crashed, paused)));

    ScenarioWithResult shrunk =
        new MissedGateShrinker(
                FailureToPreserve.of(sample.result()).orElseThrow(),
                Failing.runner(sample, candidate -> true))
            .shrink(sample);

    assertThat(sample.violation().message()).contains(kept);
    assertThat(shrunk.scenario().faults())
        .map(each -> each.effect().kind().word())
        .containsExactly(kept);
  }
}
