package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a candidate is smaller than the original. */
class ScenarioCostFunctionTest {
  private static final String BASE =
      "{ duration: 1s, system: { protocol: raft, nodes: 3 }, workload: { clients: 2 } }";
  private static final String CRASH = "faults=[{ at: 1ms, crash: { target: n1 } }]";
  private static final Violation EARLY = Failing.violation("raft/match-grows", "");

  private final Scenario base = Scenarios.parse(BASE);
  private final ScenarioCostFunction cost =
      new ScenarioCostFunction(new ScenarioWriter(Failing.PROTOCOLS).defaults(base));

  private long costOf(Scenario scenario, long events, Violation violation) {
    return cost.of(new ScenarioWithResult(scenario, Failing.result(events, violation)));
  }

  /** Returns what the overrides add to the cost. */
  private long extra(String... overrides) {
    return costOf(Scenarios.parse(BASE, overrides), 1, EARLY) - costOf(base, 1, EARLY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CRASH,
        "operations=[{ at: 1ms, client: c1, get: { key: k1 } }]",
        "duration=12s",
        "workload.clients=3",
        "workload.timeout=7s",
        "system.nodes=5",
        "system.spares=1",
        "system.upgrade={ heartbeat: 7ms }",
        "system.config.heartbeat=7ms",
        "disk.sync=7ms",
        "network.latency=7ms"
      })
  void everythingThatAFileHasToStateCosts(String override) {
    assertThat(extra(override)).isPositive().isLessThan(extra("network.loss=1%"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.loss=1%",
        "network.latency=1ms..2ms",
        "network.links=[{ from: [n1], to: [n2], latency: 2ms }]",
        "network.delays=[{ messages: [AppendEntries], by: 1ms..5ms }]",
        "clocks.drift=1%",
        "randomness={ salts: [{ from: 1ms, salt: 7 }] }",
        "system.serviceTime=1ms"
      })
  void noiseCostsMoreThanAFault(String override) {
    assertThat(extra(override)).isGreaterThan(extra(CRASH));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          faults     | at: 1ms, crash: { target: n1 }             | at: 12ms, crash: { target: n1 }
          faults     | at: 1ms, for: 1ms, crash: { target: n1 }   | at: 1ms, for: 12ms, crash: { target: n1 }
          faults     | at: 1ms, crash: { target: n1 }             | at: 1ms, crash: { target: [n1, n2] }
          faults     | at: 1ms, crash: { target: n1 }             | at: 1ms, clock: { target: n1, jump: 1s }
          faults     | at: 1ms, crash: { target: n1 }             | on: { fact: BecameLeader },   crash: { target: n1 }
          operations | at: 1ms, client: c1, get: { key: k1 }      | at: 12ms, client: c1, get: { key: k1 }
          operations | at: 1ms, client: c1, get: { key: k1 }      | at: 1ms, client: c1, get: { key: k12 }
          """)
  void aSimplerEntryCostsLessButMoreThanNone(String section, String simpler, String harder) {
    long one = extra(section + "=[{ " + simpler + " }]");

    assertThat(one).isPositive().isLessThan(extra(section + "=[{ " + harder + " }]"));
    assertThat(extra(section + "=[{ " + simpler + " }, { " + simpler + " }]")).isEqualTo(2 * one);
  }

  @Test
  void anEvenOrUnusualNumberOfServersCostsExtra() {
    long twoServers = extra("system.nodes=7") - extra("system.nodes=5");

    assertThat(twoServers).isPositive();
    assertThat(extra("system.nodes=5")).isGreaterThan(twoServers);
    assertThat(extra("system.nodes=6")).isGreaterThan(extra("system.nodes=5") + twoServers / 2);
  }

  @Test
  void aSafetyViolationCostsMoreInTheRecoveryPhase() {
    assertThat(costOf(base, 1, EARLY.foundAtTheEnd(1_000_000_000)))
        .isGreaterThan(costOf(base, 1, EARLY.foundAtTheEnd(999_999_999)));
  }

  @Test
  void aStallCostsItsMessagesAndSyncsHoweverLongItsRecoveryPhaseIs() {
    Violation stall = EARLY.foundAtTheEnd(5_000_000_000L).foundInRecovery();
    ScenarioWithResult sample = new ScenarioWithResult(base, Failing.result(9999, stall));

    assertThat(cost.of(sample)).isEqualTo(costOf(base, 10 + 4, EARLY));
    assertThat(cost.maxEvents(base, sample)).isEqualTo(Long.MAX_VALUE);
    assertThat(cost.maxEvents(Scenarios.parse(BASE, CRASH), sample)).isNegative();
  }

  @ParameterizedTest
  @ValueSource(strings = {CRASH, "duration=1s", "duration=12s", "duration=123ms", "system.nodes=1"})
  void theEventLimitIsTheLastAtWhichACandidateCostsLess(String override) {
    Scenario candidate = Scenarios.parse(BASE, override);
    ScenarioWithResult sample = new ScenarioWithResult(base, Failing.result(500, EARLY));

    long limit = cost.maxEvents(candidate, sample);

    assertThat(costOf(candidate, limit, EARLY)).isLessThan(cost.of(sample));
    assertThat(costOf(candidate, limit + 1, EARLY)).isGreaterThanOrEqualTo(cost.of(sample));
  }

  @Test
  void aCandidateThatMayStillLoseItsFaultsIsNotChargedForThem() {
    ScenarioWithResult sample = new ScenarioWithResult(base, Failing.result(500, EARLY));

    assertThat(cost.maxEventsAfterRemovals(Scenarios.parse(BASE, CRASH), sample))
        .isEqualTo(cost.maxEventsAfterRemovals(base, sample))
        .isGreaterThan(cost.maxEvents(base, sample))
        .isGreaterThan(
            cost.maxEventsAfterRemovals(Scenarios.parse(BASE, "system.nodes=5"), sample));
  }
}
