package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs that went badly do not pass their gates, and healthy ones raise no alarm. */
@Tag("system")
class GatesTest extends GatesFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {"history=full", "history=summary", "recovery=false", "workload.timeout=1s"})
  void operationsThatStillWaitAreCounted(String setting) {
    JsonNode result = result(BLOCKED_STORE, setting);

    assertThat(result.at("/ledger/due").asInt()).isEqualTo(80);
    assertThat(result.at("/availability/startUp/operations").asInt()).isEqualTo(2);
    assertThat(result.at("/availability/share").asDouble()).isCloseTo(18.0 / 78, within(1e-4));
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"recovery=true", "recovery=false"})
  void anOpenLoopShowsTheStallAsLatency(String recovery) {
    assertThat(
            verdict(
                BLOCKED_STORE,
                recovery,
                "workload.open=unlimited",
                "checks=[{ latency: { p50: \"< 1s\" } }]"))
        .isEqualTo("violation");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 99% } }",
        "{ availability: { atLeast: 99%, window: 2s } }",
        "{ availability: { atLeast: 99%, of: put } }",
        "{ outcomes: { succeeded: \">= 99%\" } }",
        "{ requestsLost: \"<= 0\" }"
      })
  void operationsThatOnlyTheRecoveryServedBreakAGate(String check) {
    assertThat(verdict(BLOCKED_STORE, "workload.open=unlimited", "checks=[" + check + "]"))
        .isEqualTo("violation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"history=full", "history=summary", "recovery=false"})
  void requestsThatHangAtOneServerAreOpenAtTheEndWhateverTheRecoveryAnswers(String setting) {
    JsonNode result =
        result(
            BRIEF_SLOWNESS,
            setting,
            "duration=10s",
            "workload.timeout=30s",
            "faults=[{ at: 4s, pause: { target: s1 } }]",
            "checks=[{ availability: { atLeast: 99% } }]");

    assertThat(result.at("/ledger/openAtEnd").asInt()).isBetween(59, 61);
    assertThat(result.at("/operations/unknown")).isEqualTo(result.at("/ledger/openAtEnd"));
    assertThat(result.at("/availability/share").asDouble()).isCloseTo(0.7, within(0.01));
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @Test
  void aBacklogThatIsWorkedOffOnlyAfterTheLoadEndsIsNotServed() {
    JsonNode result = result(OVERLOAD, "workload.open=unlimited", "workload.timeout=60s");

    assertThat(result.at("/availability/share").asDouble()).isBetween(0.5, 0.6);
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @ParameterizedTest
  @CsvSource({"12s, true", "5s, true", "5s, false"})
  void operationsThatAreAlwaysSlowAreNotOverdue(String at, boolean recovery) {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=20s",
                "recovery=" + recovery,
                "workload={ clients: 2, rate: 2/s, work: 3s, timeout: 20s }",
                "faults=[{ at: " + at + ", slow: { target: s1, factor: 1.2x } }]",
                "checks=[{ availability: { atLeast: 100% } }]"))
        .isEqualTo("pass");
  }

  @ParameterizedTest
  @CsvSource({
    "'{ atLeast: 100% }', 20s, true, pass",
    "'{ atLeast: 100% }', 20s, false, undecided",
    "'{ atLeast: 100%, window: 5s }', 20s, false, undecided",
    "'{ atLeast: 100% }', 3300ms, true, violation"
  })
  void withoutASuccessBeforeTheFirstFaultOnlyRealLossesBreakAGate(
      String gate, String timeout, boolean recovery, String verdict) {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=20s",
                "recovery=" + recovery,
                "workload={ clients: 2, rate: 2/s, work: 3s, timeout: " + timeout + " }",
                "faults=[{ at: 1s, slow: { target: s1, factor: 1.2x } }]",
                "checks=[{ availability: " + gate + " }]"))
        .isEqualTo(verdict);
  }

  @Test
  void anOutageOfASystemThatWasAlwaysSlowBreaksAGate() {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=30s",
                "recovery=false",
                "workload={ clients: 2, rate: 2/s, work: 3s, timeout: 60s }",
                "faults=[{ at: 1s, slow: { target: s1, factor: 1.2x } },"
                    + " { at: 10s, crash: { target: all } }]",
                "checks=[{ availability: { atLeast: 99% } }]"))
        .isEqualTo("violation");
  }

  @Test
  void aLimitOnTimeoutsIsNotMetByOperationsThatNeverEnded() {
    String open = "workload.open=unlimited";
    String limits = "checks=[{ outcomes: { failed: \"<= 0\", timedOut: \"<= 0\" } }]";

    assertThat(verdict(BLOCKED_STORE, open, limits)).isEqualTo("undecided");
    assertThat(verdict(BLOCKED_STORE, open, limits, "faults=[]")).isEqualTo("pass");
  }

  @Test
  void aClosedLoopIsNotBlockedWhileItsClientsAreDown() {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=10s",
                "workload={ clients: 2, work: 10ms }",
                "faults=[{ at: 1s, for: 8s, crash: { target: [c1, c2] } }]",
                "checks=[{ availability: { atLeast: 99% } }]"))
        .isEqualTo("pass");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 99% } }",
        "{ latency: { p99: \"< 1s\" } }",
        "{ outcomes: { succeeded: \">= 99%\" } }",
        "{ outcomes: { timedOut: \"< 1%\" } }"
      })
  void aClosedLoopInAnOutageIsUndecided(String check) {
    String closedLoop =
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 1, work: 5ms, timeout: 20s }
        faults: [{ at: 2s, for: 5s, pause: { target: s1 } }]
        """;

    JsonNode result = result(closedLoop, "checks=[" + check + "]");

    assertThat(Verdicts.of(result)).isEqualTo("undecided");
    assertThat(result.get("checks").findValuesAsString("reason"))
        .singleElement()
        .asString()
        .endsWith("set workload.rate");
  }

  @Test
  void clientsThatCrashLateDoNotEraseTheStallThatTheyWaitedThrough() {
    String faults =
        "[{ at: 2s, crash: { target: n2 } }, { at: 7500ms, crash: { target: [c1, c2] } }]";

    JsonNode result = result(BLOCKED_STORE, "faults=" + faults);

    // Those that were due in the last second before the crash were not overdue yet.
    int startUp = result.at("/availability/startUp/operations").asInt();
    assertThat(result.at("/availability/counted").asInt() + startUp).isBetween(65, 66);
    assertThat(result.at("/availability/succeeded").asInt() + startUp).isEqualTo(20);
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate: 10/s, ", "think: 7ms, ", ""})
  void aClientThatRestartsDoesNotWaitForTheOperationThatItLost(String load) {
    JsonNode result =
        result(
            BRIEF_SLOWNESS,
            "duration=10s",
            "workload={ clients: 1, open: 1, " + load + "work: 60ms, timeout: 20s }",
            "faults=[{ every: 1010ms, until: 8s, for: 200ms, crash: { target: c1 } }]",
            "checks=[{ availability: { atLeast: 100% } }, { latency: { max: \"< 1s\" } }]");

    assertThat(result.at("/ledger/clientDied").asInt()).isBetween(1, 50);
    assertThat(result.at("/ledger/succeeded").asInt()).isGreaterThan(60);
    assertThat(result.at("/availability/outages")).isEmpty();
    assertThat(result.get("verdict").asString()).isEqualTo("pass");
  }

  @ParameterizedTest
  @CsvSource({"two-phase-commit, bank", "coordination, tree"})
  void aRefusalIsNoSuccessAndCanBeBounded(String protocol, String service) {
    JsonNode result =
        result(
            """
            duration: 5s
            system: { protocol: %s }
            workload: { service: %s, clients: 4, rate: 40/s }
            checks: [{ outcomes: { refused: "<= 0" } }]
            """
                .formatted(protocol, service));

    assertThat(result.at("/ledger/refused").asInt())
        .isPositive()
        .isEqualTo(result.at("/answers/refused").asInt());
    assertThat(result.at("/ledger/succeeded")).isEqualTo(result.at("/answers/done"));
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @Test
  void aRecordingOfListedOperationsIsJudgedAsItsRunWas() {
    Shell shell = Shell.in(folder);
    String listed =
        """
        duration: 10s
        system: { protocol: raft }
        workload: { clients: 1, timeout: 9s }
        operations:
          - { at: 1s, client: c1, put: { key: a, value: one } }
          - { at: 3s, client: c1, put: { key: a, value: two } }
        faults: [{ at: 2s, for: 3s, crash: { target: all } }]
        checks: [{ availability: { atLeast: 100% } }]
        """;
    Path out = folder.resolve("out");

    assertThat(shell.run("run", shell.write("a.yaml", listed).toString(), "--out=" + out).code())
        .isZero();
    assertThat(
            shell.run("run", out.resolve("a/seed-1/scenario.yaml").toString(), "--no-files").out())
        .startsWith("PASS");
  }

  @Test
  void aClientThatRestartsExcusesNothingThatWaitsForItLater() {
    String faults =
        "[{ at: 2s, crash: { target: n2 } }, { at: 3s, for: 50ms, crash: { target: [c1, c2] } }]";
    JsonNode result = result(BLOCKED_STORE, "faults=" + faults);

    assertThat(result.at("/ledger/clientDied").asInt()).isBetween(10, 11);
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @Test
  void requestsThatHangUntilTheFaultEndsAreNoRecovery() {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=20s",
                "workload.rate=100/s",
                "workload.timeout=30s",
                "faults=[{ at: 5s, for: 10s, pause: { target: s1 } }]",
                "checks=[{ timeToRecover: \"< 6s\" }]"))
        .isEqualTo("violation");
  }

  @Test
  void slowOperationsInProgressAtTheEndAreNoLoss() {
    assertThat(
            verdict(
                BRIEF_SLOWNESS,
                "duration=20s",
                "faults=[]",
                "recovery=false",
                "workload.work=500ms",
                "checks=[{ availability: { atLeast: 100% } }]"))
        .isEqualTo("pass");
  }

  @Test
  void aGrowingBacklogDoesNotLengthenItsOwnGracePeriod() {
    assertThat(
            verdict(
                OVERLOAD,
                "duration=100s",
                "recovery=false",
                "workload.open=unlimited",
                "workload.rate=44/s",
                "workload.timeout=20s"))
        .isEqualTo("violation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"duration=10s", "duration=1h"})
  void aDuplicateJustBeforeAFaultIsNotItsOwnHoweverLongTheRun(String duration) {
    JsonNode result =
        result(
            """
            system: { protocol: balancer, config: { clients: { hedging: { attempts: 2, after: 1ms } } } }
            operations: [{ at: 950ms, client: c1, request: { work: 10ms } }]
            faults: [{ at: 1190ms, for: 1s, slow: { target: s1, by: 1ms } }]
            """,
            duration);

    assertThat(result.get("executedTwice").asInt()).isOne();
    assertThat(result.at("/faults/0").get("executedTwice").asInt()).isZero();
  }

  @Test
  void loadThatWasNotAppliedCountsAgainstALimit() {
    assertThat(verdict(OVERLOAD, "checks=[{ availability: { atLeast: 30% } }]")).isEqualTo("pass");
    assertThat(verdict(OVERLOAD, "checks=[{ outcomes: { timedOut: \"<= 0\" } }]"))
        .isEqualTo("undecided");
  }

  @Test
  void theOperationOfADeadClientMakesNoOutageAndItsTimeoutMovesNothing() {
    JsonNode result = result(DEAD_HOLDER);

    assertThat(result.get("verdict").asString()).isEqualTo("violation");
    assertThat(result.at("/availability/outages")).hasSize(1);
    assertThat(result.at("/faults/0/recoverMillis").asDouble())
        .isBetween(4500.0, 6500.0)
        .isEqualTo(
            result(DEAD_HOLDER, "workload.timeout=10s").at("/faults/0/recoverMillis").asDouble());
  }

  @Test
  void aLockThatOneClientWaitsForHasADipWithoutAnyEarlierSuccess() {
    JsonNode result =
        result(
            DEAD_HOLDER,
            "slo.latency=900ms",
            "faults=[{ at: 5s, crash: { target: c1 } }]",
            "operations=[{ at: 1s, client: c1, hold: { lock: a, work: 18s } },"
                + " { at: 2s, client: c2, hold: { lock: a, work: 10ms } }]");

    assertThat(result.get("verdict").asString()).isEqualTo("violation");
    assertThat(result.at("/faults/0/recoverMillis").asDouble()).isCloseTo(5300, within(1000.0));
  }

  @Test
  void aSlowButHealthyRunHasNoOutage() {
    JsonNode result =
        result(
            BRIEF_SLOWNESS,
            "duration=10s",
            "faults=[]",
            "workload.rate=2/s",
            "workload.work=300ms");

    assertThat(result.at("/availability/outages")).isEmpty();
    assertThat(result.at("/availability/share").asDouble()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { latency: { p95: "< 100ms" } }                  | 1s    | pass
          { latency: { p95: "< 100ms", window: 10s } }     | 1s    | violation
          { latency: { p95: "< 300ms", window: 10s } }     | 1s    | pass
          { latency: { p95: "< 100ms", during: faults } }  | 1s    | violation
          { latency: { p50: "< 100ms", window: 4s } }      | 1s    | pass
          { availability: { atLeast: 98% } }               | 100ms | pass
          { availability: { atLeast: 98%, window: 10s } }  | 100ms | violation
          { availability: { atLeast: 60%, window: 2s } }   | 100ms | violation
          { availability: { atLeast: 89%, window: 10s } }  | 100ms | pass
          { availability: { atLeast: 60%, during: faults } } | 100ms | violation
          { outcomes: { timedOut: "< 2%", failed: "<= 0" } } | 100ms | pass
          { outcomes: { timedOut: "< 10" } }               | 100ms | violation
          """)
  void aLongRunDilutesNoGateWithAScope(String check, String timeout, String verdict) {
    assertThat(verdict(BRIEF_SLOWNESS, "checks=[" + check + "]", "workload.timeout=" + timeout))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { latency: { p99: "< 1s", window: 101s } }               | window: expected at most the
          { availability: { atLeast: 9%, window: 1ms } }           | window: expected at least 10ms
          { latency: { p99: "< 1s", window: 1s, during: faults } } | either 'window' or 'during'
          { latency: { window: 1s } }                              | expected a quantile
          { outcomes: { setAside: "<= 0" } }                       | setAside: no operation of the service
          { outcomes: { timeOut: "<= 0" } }                        | did you mean 'timedOut'?
          """)
  void aGateThatCannotJudgeAnythingIsRefused(String check, String complaint) {
    Answer answer = run(BRIEF_SLOWNESS, "checks=[" + check + "]");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains(complaint).hasLineCount(1);
  }
}
