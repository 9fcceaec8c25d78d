package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exit code 0 does not hide a failure behind a gate, an expectation or another check. */
@Tag("system")
class HiddenFailureLawTest {
  private static final String FAILED_JOB =
      """
      duration: 60s
      system: { protocol: stream }
      workload: { clients: 2, rate: 10/s }
      faults: [{ at: 15s, crash: { target: taskmanagers } }]
      """;

  private static final String LOST_MESSAGES =
      """
      duration: 20s
      system: { protocol: mqtt, config: { cleanSession: true } }
      workload: { clients: 2, rate: 20/s }
      faults: [{ at: 5s, for: 8s, crash: { target: subscribers } }]
      """;

  private static final String STALE_READS =
      """
      duration: 15s
      system: { protocol: raft, flaw: %s }
      network: { latency: 1ms..5ms }
      workload: { clients: 6, rate: 60/s, keys: { count: 2 } }
      faults: [{ every: 5s, from: 2s, for: 2s, partition: { isolate: leader } }]
      checks: [linearizable, { latency: { p99: "< 1ms" } }]
      expect: { violation: latency.p99 }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 99% } }",
        "{ availability: { atLeast: 99%, window: 10s } }",
        "{ timeToRecover: '< 5s' }",
        "{ timeToRecover: '< 5s' }, { figure: { duplicateResults: '<= 1000' } }"
      })
  void aGateOnTheInputIsUndecidedWhileTheJobIsDown(String gate) throws IOException {
    assertEnds(
        run(FAILED_JOB + "checks: [" + gate + "]"),
        2,
        "the job failed permanently, which the clients' operations do not show;"
            + " add a gate such as { figure: { downtime:");
  }

  /** The job is down twice, for about 7 s each time. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          availability: { atLeast: 99% } | 2 | the job was down for
          availability: { atLeast: 60% } | 0 | PASS
          timeToRecover: '< 3s'          | 2 | the job was down for
          timeToRecover: '< 11s'         | 0 | PASS
          """)
  void aGateCannotPassIfBriefOutagesOfAJobExceedIt(String gate, int exit, String words)
      throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: stream, config: { flink: { execution.checkpointing.interval: 2s } } }
        workload: { clients: 2, rate: 10/s }
        faults:
          - { at: 10s, for: 6s, crash: { target: taskmanagers } }
          - { at: 35s, for: 6s, crash: { target: taskmanagers } }
        checks: [{ %s }]
        """;

    assertEnds(run(yaml.formatted(gate)), exit, words);
  }

  /** Each restart takes about 0.4 % of the budget, and the partition causes four. */
  @ParameterizedTest
  @CsvSource({"1%, 2, the job was down for", "3%, 0, PASS"})
  void anErrorBudgetCountsEveryRestartThatOneFaultCauses(String limit, int exit, String words)
      throws IOException {
    String yaml =
        """
        duration: 90s
        system:
          protocol: stream
          nodes: { taskmanagers: 2 }
          config:
            flink:
              parallelism.default: 2
              execution.checkpointing.interval: 1s
              execution.checkpointing.timeout: 2s
              restart-strategy.type: fixed-delay
              restart-strategy.fixed-delay.attempts: 20
              restart-strategy.fixed-delay.delay: 10s
            broker: { num.partitions: 2 }
        workload: { clients: 2, rate: 10/s, keys: { count: 20 } }
        slo: { availability: 99.9%% }
        faults: [{ at: 20s, for: 40s, partition: { links: [[t1, t2]] } }]
        checks: [{ errorBudget: '< %s' }]
        """;

    assertEnds(run(yaml.formatted(limit)), exit, words);
  }

  @Test
  void aLimitOnLostWritesDoesNotCoverTheDowntimeOfAJobThatRecovers() throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: stream, config: { flink: { execution.checkpointing.interval: 2s } } }
        workload: { clients: 2, rate: 10/s }
        faults: [{ at: 5s, for: 40s, crash: { target: taskmanagers } }]
        checks: [{ availability: { atLeast: 99%% } }, %s]
        """;

    assertEnds(run(yaml.formatted("{ figure: { downtime: '< 60s' } }")), 0, "PASS");
    assertEnds(
        run(yaml.formatted("{ writesLost: '<= 0' }")), 2, "the clients' operations do not show");
  }

  @Test
  void availabilityIsUndecidedIfTheLostMessagesExceedItsLimit() throws IOException {
    String strict = "{ availability: { atLeast: 99% } }";

    assertEnds(run(LOST_MESSAGES + "checks: [" + strict + "]"), 2, "messages were lost, which");
    assertEnds(run(LOST_MESSAGES + "checks: [{ availability: { atLeast: 20% } }]"), 0, "PASS");
    assertEnds(
        run(LOST_MESSAGES + "checks: [" + strict + ", { figure: { dropped: '<= 0' } }]"),
        2,
        "messages were lost, which");
    assertEnds(run(LOST_MESSAGES + "checks: [" + strict + ", { writesLost: '< 999' }]"), 0, "PASS");
  }

  /** About 3 % of the messages are lost. */
  @ParameterizedTest
  @CsvSource({"99.9%, 2, messages were lost", "90%, 0, PASS"})
  void aSmallLossOfMessagesCountsAgainstAStrictLimit(String limit, int exit, String words)
      throws IOException {
    String yaml = LOST_MESSAGES.replace("for: 8s", "for: 500ms").replace("20s", "60s");

    assertEnds(run(yaml + "checks: [{ availability: { atLeast: " + limit + " } }]"), exit, words);
  }

  /** The subscriber loses the 3 s of 60 s in which it is down. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          availability: { atLeast: 90% }                 | 0
          availability: { atLeast: 90%, during: faults } | 2
          availability: { atLeast: 90%, window: 10s }    | 2
          availability: { atLeast: 50%, window: 10s }    | 0
          requestsLost: '<= 20'                          | 2
          requestsLost: '<= 200'                         | 0
          timeToRecover: '< 2s'                          | 2
          timeToRecover: '< 6s'                          | 0
          errorBudget: '< 0.01%'                         | 2
          errorBudget: '< 1%'                            | 0
          """)
  void lostMessagesCountInThePeriodThatAGateJudges(String gate, int exit) throws IOException {
    String yaml =
        LOST_MESSAGES.replace("for: 8s", "for: 3s").replace("20s", "60s")
            + "slo: { availability: 99.9% }\n";

    assertEnds(
        run(yaml + "checks: [{ " + gate + " }]"),
        exit,
        exit == 0 ? "PASS" : "messages were lost, which");
  }

  /** Each fault loses about 20 messages, at one subscriber of ten. */
  @ParameterizedTest
  @CsvSource({"10, 2, messages were lost", "40, 0, PASS"})
  void aFaultIsChargedWithTheMessagesThatAnySubscriberLostToIt(int limit, int exit, String words)
      throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: mqtt, nodes: { subscribers: 10 }, config: { cleanSession: true } }
        workload: { clients: 2, rate: 20/s, arrivals: constant }
        faults: [{ every: 15s, from: 5s, for: 1s, crash: { target: s1 } }]
        checks: [{ requestsLost: '<= %d' }]
        """;

    assertEnds(run(yaml.formatted(limit)), exit, words);
  }

  @Test
  void aHarmlessFaultTakesOverNoLostMessages() throws IOException {
    String yaml = LOST_MESSAGES.replace("} }]", "} }, { at: 9s, for: 1s, pause: { target: c1 } }]");

    assertEnds(run(yaml + "checks: [{ requestsLost: '<= 120' }]"), 2, "messages were lost");
  }

  @Test
  void aFaultIsChargedWithTheQueueThatItDiscards() throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: mqtt, config: { maxInflight: 10, mosquitto: { persistence: false } } }
        network: { latency: 50ms, tcp: true }
        workload: { clients: 20, rate: 120/s }
        faults: [{ at: 40s, for: 200ms, crash: { target: b1 } }]
        checks: [{ requestsLost: '<= 150' }]
        """;

    assertEnds(run(yaml), 2, "messages were lost");
  }

  @Test
  void aDeviceThatPublishesRarelyDoesNotJoinTwoOutages() throws IOException {
    String yaml =
        """
        duration: 120s
        system: { protocol: mqtt, config: { cleanSession: true } }
        workload: { clients: 200, rate: 20/s }
        faults: [{ every: 20s, from: 10s, for: 1s, crash: { target: s1 } }]
        checks: [{ timeToRecover: '< 5s' }]
        """;

    assertEnds(run(yaml), 0, "PASS");
  }

  @Test
  void aLossAfterTheEndOfAFaultCountsDuringIt() throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: mqtt, config: { keepAlive: 2s, reconnectBackoff: 20s..30s, mosquitto: { max_queued_messages: 150 } } }
        network: { tcp: true }
        workload: { clients: 2, rate: 20/s }
        faults: [{ at: 5s, for: 5s, partition: { isolate: s1 } }]
        checks: [{ availability: { atLeast: 99%, during: faults } }]
        """;

    assertEnds(run(yaml), 2, "messages were lost");
  }

  @Test
  void serviceIsNotBackWhileEveryMessageOfOneDeviceIsLost() throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: mqtt, config: { qos: 0, keepAlive: 60s } }
        workload: { clients: 2, rate: 20/s }
        network: { tcp: true }
        faults: [{ at: 5s, for: 20s, partition: { isolate: c1 } }, { at: 24s, for: 1s, crash: { target: c1 } }]
        checks: [{ timeToRecover: '< 5s' }]
        """;

    assertEnds(run(yaml), 2, "messages were lost");
  }

  @Test
  void aDeliveryEndsTheTimeInWhichASubscriberLosesMessages() throws IOException {
    String twoOutages =
        LOST_MESSAGES.replace("at: 5s, for: 8s", "every: 8s, from: 3s, until: 12s, for: 2s");

    assertEnds(run(twoOutages + "checks: [{ timeToRecover: '< 6s' }]"), 0, "PASS");
  }

  /** 1.6 % of the operations fail, and 8.2 % of the others lose their message. */
  @ParameterizedTest
  @CsvSource({"91%, 2, messages were lost", "90%, 0, PASS"})
  void failedOperationsAndLostMessagesAddUp(String limit, int exit, String words)
      throws IOException {
    String yaml =
        """
        duration: 60s
        system:
          protocol: mqtt
          config: { qos: 0, cleanSession: true, keepAlive: 2s, reconnectBackoff: 1s..2s }
        network: { tcp: true }
        workload: { clients: 2, rate: 50/s }
        faults: [{ at: 5s, for: 3s, crash: { target: b1 } }]
        checks: [{ availability: { atLeast: %s } }]
        """;

    assertEnds(run(yaml.formatted(limit)), exit, words);
  }

  @Test
  void aMessageThatIsLostWithItsDeviceDoesNotCountAgainstAvailability() throws IOException {
    String yaml =
        """
        seed: 11
        duration: 20s
        system: { protocol: mqtt, config: { qos: 0 } }
        network: { latency: 20ms..80ms, tcp: true }
        workload: { clients: 4, rate: 20/s }
        faults: [{ at: 10s, for: 1s, crash: { target: c1 } }]
        checks: [{ availability: { atLeast: 99.9% } }]
        """;

    assertEnds(run(yaml), 0, "1 message was lost");
  }

  @Test
  void theSummaryNamesTheChecksThatNeedTheRecoveryPhase() throws IOException {
    String yaml =
        "duration: 2s\nsystem: { protocol: two-phase-commit }\nworkload: { clients: 2, rate: 10/s }\n";

    assertThat(run(yaml).output()).doesNotContain("leaves out");
    assertEnds(
        run(yaml + "recovery: false"),
        0,
        "recovery: false leaves out liveness, two-phase-commit/nobody-in-doubt");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operations: [{ at: 1s, client: c1, put: { key: k1, value: v1 } }]     | workload.rate does not change
          network: { links: [{ latency: 2ms }, { from: n1, loss: 90% }] } | network.links[1] has no effect
          """)
  void aGateIsUndecidedIfItsLoadOrNetworkWasNotApplied(String section, String reason)
      throws IOException {
    String yaml =
        "duration: 3s\nsystem: { protocol: raft }\nworkload: { clients: 2, rate: 50/s }\n"
            + section;

    assertEnds(run(yaml), 0, "PASS");
    assertEnds(run(yaml + "\nchecks: [{ availability: { atLeast: 90% } }]"), 2, reason);
  }

  @Test
  void noWriteIsLostOnlyIfThereWasOne() throws IOException {
    String yaml =
        """
        duration: 3s
        system: { protocol: primary-backup }
        workload: { clients: 2, rate: 50/s, mix: { %s: 100%% } }
        checks: [{ writesLost: "<= 0" }]
        """;

    assertEnds(run(yaml.formatted("put")), 0, "PASS");
    assertEnds(run(yaml.formatted("get")), 2, "the clients only read");
    assertEnds(run(yaml.formatted("put").replaceFirst("workload.*", "")), 2, "no clients");
    assertEnds(run(yaml.replace("%s: 100%%", "get: 99.99%, put: 0.01%")), 0, "PASS");
  }

  @Test
  void anExpectedMissDoesNotExcuseAStaleRead() throws IOException {
    assertEnds(run(STALE_READS.formatted("none")), 0, "VIOLATION, as expected");
    assertEnds(run(STALE_READS.formatted("R24")), 1, "which does not excuse");
  }

  @Test
  void aSearchIsUndecidedIfANamedCheckHadNothingToEvaluate() {
    String search = "explore raft/exhaustive --no-files --set explore.crashes=0 --check ";

    assertEnds(InProcess.runConcise((search + "election-safety").split(" ", -1)), 0, "PASS");
    assertEnds(
        InProcess.runConcise((search + "election-safety --check linearizable").split(" ", -1)),
        2,
        "linearizable had nothing to evaluate in any state");
  }

  private static void assertEnds(Done done, int exit, String text) {
    assertThat(done.output().replaceAll("\\s+", " ")).contains(text);
    assertThat(done.exit()).as(done.output()).isEqualTo(exit);
  }

  private Done run(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("law.yaml"), yaml);
    return InProcess.runConcise("run", file.toString(), "--no-files");
  }
}
