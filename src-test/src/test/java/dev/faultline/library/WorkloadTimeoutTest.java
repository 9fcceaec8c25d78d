package dev.faultline.library;

import static dev.faultline.library.LibraryTest.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.history.OperationClass;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The default {@code workload.timeout} suits each protocol, or the run warns. */
@Tag("system")
class WorkloadTimeoutTest {
  private static final String SLOW_READS =
      """
      duration: 8s
      system: { protocol: quorum-store, nodes: 3, config: { readConsistency: ALL } }
      workload: { clients: 1, rate: 5/s, open: unlimited, mix: { get: 100% } }
      faults: [{ at: 2s, network: { from: n3, to: [n1, n2], latency: 2200ms } }]
      """;

  /** Protocols that run a user's program have no default system. */
  static List<String> protocols() {
    return PROTOCOLS.names().stream()
        .filter(name -> !List.of("maelstrom", "program").contains(name))
        .toList();
  }

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "case", List.of(overrides));
  }

  private static CompletedRun run(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false).run(share -> {});
  }

  private static String defaults(String protocol) {
    return "{ duration: 10s, system: { protocol: %s }, workload: { clients: 1, rate: 2/s }, recovery: false }"
        .formatted(protocol);
  }

  private static long timedOut(CompletedRun run) {
    return run.result().traffic().classes().of(OperationClass.TIMED_OUT);
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void withDefaultsAndWithoutFaultsNoOperationTimesOut(String protocol) {
    CompletedRun run = run(load(defaults(protocol)));

    assertThat(timedOut(run)).isZero();
    assertThat(run.timeoutWarning()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void aDefaultThatEndsOperationsBeforeTheSystemDoesIsReported(String protocol) {
    Scenario scenario = load(defaults(protocol), "faults=[{ at: 5s, network: { latency: 20s } }]");
    Duration limit = scenario.workload().orElseThrow().timeout();
    Optional<Duration> longer =
        scenario.prepare(PROTOCOLS).deployment().timeouts().stream()
            .map(Timeout::longest)
            .max(Comparator.naturalOrder())
            .filter(longest -> longest.compareTo(limit) >= 0);
    CompletedRun run = run(scenario);

    if (longer.isPresent() && timedOut(run) > 0) {
      assertThat(run.timeoutWarning().orElseThrow().text())
          .contains(
              "workload.timeout is " + Durations.words(limit),
              "(" + Durations.words(longer.get()) + ")");
    } else {
      assertThat(run.timeoutWarning()).isEmpty();
    }
  }

  @Test
  void aFewTimeoutsAmongManyOtherLossesAreNotReported() {
    CompletedRun run =
        run(
            load(
                """
                duration: 30s
                system: { protocol: quorum-store, nodes: 3, config: { readConsistency: QUORUM, writeConsistency: QUORUM } }
                network: { tcp: true }
                workload: { clients: 2, rate: 20/s, open: unlimited, keys: { count: 1000 } }
                faults:
                  - { at: 10s, for: 15s, stop: { target: n3 } }
                  - { at: 11s, for: 2300ms, pause: { target: n2 } }
                  - { at: 15s, for: 10s, stop: { target: n2 } }
                """));

    assertThat(timedOut(run)).isPositive();
    assertThat(run.timeoutWarning()).isEmpty();
  }

  @Test
  void theWarningNamesTheSystemsSettings() {
    assertThat(run(load(SLOW_READS)).timeoutWarning().orElseThrow().text())
        .contains("workload.timeout is 2 s,", "read_request_timeout (5 s)");
    assertThat(
            run(load(defaults("kafka"), "workload.timeout=1us"))
                .timeoutWarning()
                .orElseThrow()
                .text())
        .contains("delivery.timeout.ms (120 s)");

    assertThat(
            run(load(defaults("services"), "faults=[{ at: 5s, network: { latency: 20s } }]"))
                .timeoutWarning()
                .orElseThrow()
                .text())
        .containsPattern("ingress.edges.\\w+.timeout \\(15 s\\)");
  }

  @Test
  void aStatedTimeoutIsNotCalledTheDefault() {
    assertThat(run(load(SLOW_READS, "workload.timeout=2s")).timeoutWarning().orElseThrow().text())
        .doesNotContain("default");
  }

  @Test
  void aTimeoutThatTheUserChoseIsNotQuestioned() {
    CompletedRun run = run(load(SLOW_READS, "workload.timeout=800ms"));

    assertThat(timedOut(run)).isPositive();
    assertThat(run.timeoutWarning()).isEmpty();
  }

  @Test
  void aRunInWhichEveryOperationTimesOutSaysWhy() {
    assertThat(
            run(load(defaults("raft"), "workload.timeout=1us"))
                .timeoutWarning()
                .orElseThrow()
                .text())
        .contains("timed out and none succeeded: workload.timeout is 1 us");
  }

  @Test
  void operationsThatNeverStartedNeedMoreOpenOperationsNotALongerTimeout() {
    String text =
        """
        duration: 4s
        system: { protocol: balancer, config: { clients: { attemptTimeout: 200ms } } }
        workload: { clients: 1, open: 1, rate: 20/s, work: 500ms }
        """;

    assertThat(run(load(text)).timeoutWarning().orElseThrow().text())
        .contains("never started", "set workload.open to unlimited")
        .doesNotContain("Raise it");
    assertThat(run(load(text, "workload.open=unlimited")).timeoutWarning()).isEmpty();
    assertThat(
            run(load(text, "duration=60s", "bounds.events=500"))
                .timeoutWarning()
                .orElseThrow()
                .text())
        .as("a run that is undecided for another reason")
        .doesNotContain("Raise it", "busy");
  }

  @Test
  void aDefaultBlockIsFetchedInTimeButNotWithTheTimeoutOfAnOlderFile() {
    String fetches = "workload={ clients: 1, rate: 20/m, mix: { fetch: 100% } }";
    CompletedRun current = run(load(defaults("block-store"), fetches));
    CompletedRun earlier = run(load(defaults("block-store"), fetches, "semantics=5"));

    assertThat(current.result().availability().succeeded()).isPositive();
    assertThat(timedOut(current)).isZero();
    assertThat(earlier.timeoutWarning().orElseThrow().text()).contains("workload.timeout is 1 s");
  }
}
