package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A gate passes if it holds in the worst case, is undecided without evidence, and warns of a small
 * sample.
 */
@Tag("system")
class GateEvidenceTest {
  /** About 600 operations, 180 of them during the fault; none is lost. */
  private static final String HEALTHY =
      """
      duration: 10s
      system: { protocol: quorum-store, nodes: 3, config: { readConsistency: QUORUM, writeConsistency: QUORUM } }
      workload: { clients: 2, rate: 60/s, open: unlimited, mix: { get: 50%, put: 50% } }
      faults: [{ at: 4s, for: 3s, clock: { target: n3, jump: 1us } }]
      """;

  /** The only client is blocked for 2 s of 20 s, so up to a tenth of its operations never start. */
  private static final String BLOCKED_CLIENT =
      """
      duration: 20s
      system: { protocol: raft, nodes: 1 }
      workload: { service: kv, clients: 1, rate: 50/s, timeout: 300ms }
      faults: [{ at: 8s, for: 2s, pause: { target: n1 } }]
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          availability: { atLeast: 99.5% }                  | PASS      | 100% of
          availability: { atLeast: 100% }                   | PASS      | 100% of
          availability: { atLeast: 99.9% }                  | PASS      | needs 1 000 operations
          availability: { atLeast: 99.8%, of: get }         | PASS      | needs 500 operations
          availability: { atLeast: 99%, window: 2s }        | PASS      | 100% of
          availability: { atLeast: 99.5%, window: 2s }      | PASS      | needs 200 operations in an average window
          availability: { atLeast: 99%, during: faults }    | PASS      | 100% of
          availability: { atLeast: 99.7%, during: faults }  | PASS      | needs 334 operations during the faults
          latency: { p99: '< 1s' }                          | PASS      | p99 of
          latency: { p99: '< 1s', window: 1s }              | PASS      | raise workload.rate or window
          latency: { p99: '< 1us', window: 1s }             | VIOLATION | expected < 1us
          latency: { max: '< 1s', window: 1s }              | PASS      | max of
          outcomes: { failed: '< 1%' }                      | PASS      | failed 0
          outcomes: { failed: '< 0.01%' }                   | PASS      | needs 10 000 operations
          staleness: { share: '< 1%' }                      | PASS      | reads were stale
          staleness: { share: '< 0.1%' }                    | PASS      | needs 1 000 reads
          """)
  void aShareOrQuantileNeedsASampleThatCanShowIt(String gate, Verdict verdict, String why) {
    assertGate(run(HEALTHY, gate), verdict, why);
  }

  @Test
  void aLongerRunIsSuggestedOnlyIfItDilutesNoFault() {
    String gate = "checks: [{ availability: { atLeast: 99.99% } }]\n";

    assertGate(Run.of(HEALTHY + gate), Verdict.PASS, "raise workload.rate (a longer run");
    assertGate(
        Run.of(HEALTHY + gate, "faults=[]"), Verdict.PASS, "raise workload.rate or duration");
  }

  @Test
  void aShareOfASystemsOwnNeedsASampleToo() {
    String mqtt =
        """
        duration: 4s
        system: { protocol: mqtt, config: { qos: 1 } }
        network: { tcp: true }
        workload: { clients: 2, rate: 50/s }
        measure: { from: 1s }
        """;

    assertGate(run(mqtt, "figure: { deliveredShare: '>= 99%' }"), Verdict.PASS, "100 %");
    assertGate(
        run(mqtt, "figure: { deliveredShare: '>= 99.9%' }"), Verdict.PASS, "needs 1 000 samples");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          availability: { atLeast: 85% }               | PASS      | never started
          availability: { atLeast: 95% }               | VIOLATION | never started
          availability: { atLeast: 70%, window: 10s }  | PASS      | never started
          latency: { p50: '< 100ms' }                  | PASS      | never started
          latency: { p95: '< 5s' }                     | UNDECIDED | unanswered
          outcomes: { failed: '< 20%' }                | PASS      | never started
          outcomes: { failed: '< 1%' }                 | UNDECIDED | might have counted as 'failed'
          """)
  void operationsThatNeverStartedCountAgainstTheLimit(String gate, Verdict verdict, String why) {
    Run run = run(BLOCKED_CLIENT, gate);

    assertGate(run, verdict, why);
    assertThat(summary(run).contains("held in the worst case")).isEqualTo(verdict == Verdict.PASS);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "availability: { atLeast: 80%, of: get }       | counted as lost if of kind get",
        "availability: { atLeast: 1%, during: faults } | counted as lost where a fault's impact"
      })
  void theNoteOfAPartialGateSaysWhichUnstartedOperationsItCounted(String gate, String note) {
    assertThat(summary(run(BLOCKED_CLIENT, gate))).contains(note);
  }

  /** These are the gates of release 587f5d9e. */
  @ParameterizedTest
  @CsvSource({"raft/burst-loss, 97%", "raft/majority-lost, 65%", "raft/three-regions, 70%"})
  void releasedGatesHoldAlthoughOperationsNeverStarted(String name, String share)
      throws IOException {
    Path file =
        Path.of(System.getProperty("faultline.root", "."), "scenarios/library", name + ".yaml");
    Run run =
        Run.of(
            Files.readString(file),
            "workload.open=1",
            "checks=[{ availability: { atLeast: " + share + " } }]");

    assertGate(run, Verdict.PASS, "never started");
  }

  @Test
  void theSummaryListsAWaivedInvariantAsCheckedInPartButNotAGateThatExplainsItself() {
    Run run =
        Run.of(
            """
            duration: 15s
            recovery: false
            system: { protocol: kafka }
            workload: { clients: 1, rate: 50/s }
            checks: [kafka, { availability: { atLeast: 50% } }]
            """);

    assertThat(summary(run)).containsPattern("held availability.* in part kafka.* waived because ");
  }

  private static Run run(String scenario, String gate) {
    return Run.of(scenario + "checks: [{ " + gate + " }]\n");
  }

  private static String summary(Run run) {
    return RunSummaryFormatter.of(run.completed(), TerminalStyle.PLAIN).replaceAll("\\s+", " ");
  }

  private static Stream<String> warnings(Run run) {
    return run.completed().uncheckedProblems().all().stream()
        .filter(problem -> problem.kind().equals(UncheckedProblem.WEAK_EVIDENCE))
        .map(UncheckedProblem::sentence);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "availability: { atLeast: 99% }",
        "latency: { p99: '< 5s' }",
        "outcomes: { timedOut: '<= 0' }",
        "outcomes: { succeeded: '>= 99%' }",
        "outcomes: { openAtEnd: '<= 0' }",
        "requestsLost: '<= 0'"
      })
  void successesThatNeededTheRecoveryPhaseDecideNothing(String gate) {
    String endsInOutage =
        """
        duration: 6s
        system: { protocol: raft, nodes: 1 }
        workload: { service: kv, clients: 2, rate: 100/s, open: unlimited, timeout: 20s }
        faults: [{ at: 5300ms, pause: { target: n1 } }]
        """;

    assertGate(run(endsInOutage, gate), Verdict.UNDECIDED, "succeeded only in the recovery phase");
  }

  /** The second server gets 500 requests during the fault. The first always fails half of its. */
  @ParameterizedTest
  @CsvSource({"10%, 25, VIOLATION, requests lost to", "1%, 0, PASS, fault at 2s: 0"})
  void backgroundErrorsDoNotHideTheLossesOfAFault(
      String share, int limit, Verdict verdict, String why) {
    String noisy =
        """
        duration: 14s
        system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { errors: { s1: 50%% } } }
        workload: { clients: 2, rate: 200/s, work: 2ms, timeout: 500ms }
        faults: [{ at: 2s, for: 10s, errors: { target: s2, share: %s } }]
        """
            .formatted(share);

    assertGate(run(noisy, "requestsLost: '<= " + limit + "'"), verdict, why);
  }

  @Test
  void lossesThatTheBaselineHasTooAreNoWeakEvidence() {
    String noisy =
        """
        duration: 5s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { errors: { s1: 50% } } }
        workload: { clients: 2, rate: 200/s, work: 2ms, timeout: 500ms }
        faults: [{ at: 1s, for: 2s, slow: { target: s2, factor: 1.1x } }]
        """;

    Run run = run(noisy, "requestsLost: '<= 0'");

    assertThat(run.availability()).isBetween(0.7, 0.8);
    assertThat(run.completed().result().checks())
        .extracting(CheckResult::verdict)
        .containsOnly(Verdict.PASS);
    assertThat(warnings(run)).isEmpty();
  }

  /** Both servers fail equally often, so moving requests between them only changes which fail. */
  @Test
  void aFaultThatOnlyChangesWhichRequestsFailLosesNone() {
    String noisy =
        """
        seed: 3
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 50, policy: least-requests, errors: { s1: 20%, s2: 20% } } }
        workload: { clients: 2, rate: 200/s, work: 2ms, timeout: 500ms }
        faults: [{ at: 1s, for: 8s, slow: { target: s1, factor: 5x } }]
        """;

    assertGate(run(noisy, "requestsLost: '<= 0'"), Verdict.PASS, "fault at 1s: 0");
  }

  /** The three remaining servers have 110 % of their capacity, and the queue varies widely. */
  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void aQueueThatGrowsSlowlyWithinTheObjectiveIsNoCleanPass(int seed) {
    String overloaded =
        """
        seed: %s
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { workers: 1, health: { check: { interval: 200ms } } } }
        workload: { clients: 2, rate: 165/s, work: { exponential: { mean: 20ms } }, timeout: 5s }
        slo: { latency: 2s }
        faults: [{ at: 5s, crash: { target: s4 } }]
        """;

    assertGate(
        run(overloaded.formatted(seed), "timeToRecover: '< 3s'"),
        Verdict.PASS,
        "a queue that keeps growing");
  }

  @Test
  void aSlowdownShortlyBeforeTheEndIsNoGrowingQueue() {
    String slower =
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { workers: 200 } }
        workload: { clients: 2, rate: 100/s, work: 100ms..200ms, timeout: 10s }
        slo: { latency: 5s }
        faults: [{ at: 7s, slow: { target: servers, factor: 10x } }]
        """;

    assertThat(Run.of(slower).completed().result().impacts())
        .singleElement()
        .returns(TimeSinceFault.NO_DIP, FaultImpact::recover);
  }

  @Test
  void overlappingOutagesCountEachLossOnce() {
    String lossy =
        """
        seed: 2
        duration: 10s
        system: { protocol: raft, nodes: 1 }
        network: { loss: 10% }
        workload: { service: kv, clients: 2, rate: 200/s, open: unlimited, timeout: 50ms }
        faults: [{ at: 1s, for: 8s, slow: { target: all, by: 5ms } }]
        """;

    ServiceLevels levels = Run.of(lossy).completed().result().traffic().serviceLevels();

    assertThat(levels.dips().stream().mapToLong(Dip::lost).sum())
        .isBetween(1000L, levels.lost(0, Long.MAX_VALUE));
  }

  /** With this seed, the delay changes which messages are lost, and one operation times out. */
  @Test
  void oneTimeoutOnALossyNetworkIsNoDip() {
    Run run =
        run(
            """
            seed: 1
            duration: 15s
            system: { protocol: raft, nodes: 5, config: { preVote: true } }
            network: { loss: 3% }
            workload: { service: kv, clients: 4, rate: 40/s, open: unlimited, timeout: 300ms, keys: { count: 300 } }
            faults: [{ at: 5s, for: 6s, slow: { target: all, by: 1us } }]
            """,
            "timeToRecover: '< 1s'");

    RunResult result = run.completed().result();
    ServiceLevels levels = result.traffic().serviceLevels();
    FaultSpan fault = result.faults().getFirst();

    assertThat(levels.lost(fault.from(), result.end())).isOne();
    assertThat(levels.baseline().lost(fault.from(), result.end())).isZero();
    assertThat(result.impacts())
        .singleElement()
        .returns(TimeSinceFault.NO_DIP, FaultImpact::recover);
  }

  /** Expects a text in the gate's warning, or in its result if it has no warning. */
  private static void assertGate(Run run, Verdict verdict, String why) {
    List<CheckResult> gates =
        run.completed().result().checks().stream()
            .filter(check -> run.completed().scenario().hasGate(check.name()))
            .toList();

    assertThat(gates)
        .singleElement()
        .satisfies(gate -> {
          assertThat(Stream.concat(gate.why().stream(), warnings(run)).toList())
              .last()
              .asString()
              .contains(why);
          assertThat(gate.verdict()).as(gate.why().orElseThrow()).isEqualTo(verdict);
        });
  }
}
