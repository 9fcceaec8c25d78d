package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.FaultImpact;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations in progress at the end are lost if the system has stalled, but not if it is slow. */
@Tag("system")
class StallAtEndTest {
  /** No request ever waits for a worker. */
  private static final String SPACIOUS =
      """
      duration: 30s
      system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, config: { workers: 500 } }
      workload: { clients: 2, rate: 50/s, work: { exponential: { mean: 150ms } }, timeout: 60s }
      """;

  private static final String SLOW = "{ at: 5s, slow: { target: servers, factor: 10x } }";
  private static final String PAUSE = "{ at: 25s, for: 4900ms, pause: { target: servers } }";
  private static final String LONG_TAIL =
      """
      duration: 5s
      system: { protocol: raft, nodes: 3 }
      network: { latency: { lognormal: { median: 2ms, p99: 40ms } } }
      workload: { clients: 10, open: 1, rate: 300/s }
      """;

  private static final String HARMLESS = "{ at: 28s, clock: { target: s1, jump: 1us } }";

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLOW,
        SLOW + ", " + HARMLESS,
        PAUSE,
        PAUSE + ", " + HARMLESS,
        PAUSE + ", { at: 28s, clock: { target: s1, drift: 0.001% } }",
        "{ at: 24s, for: 5500ms, pause: { target: s1 } }",
        "{ at: 22s, for: 5s, pause: { target: s1 } }, { at: 24s, for: 5900ms, pause: { target: s2 } }",
        "{ at: 20s, for: 8s, pause: { target: servers } }, " + PAUSE
      })
  void nothingIsLostIfTheSystemStillServes(String faults) {
    assertThat(Run.of(SPACIOUS, "faults=[" + faults + "]").availability()).isEqualTo(1);
  }

  /** A burst of 30 takes 3 s, so a third of it is still open a second after the end. */
  @ParameterizedTest
  @CsvSource({"9400ms, 30, 0", "8900ms, 20, 0", "8900ms, 30, 10"})
  void aBurstThatQueuesForItsClientIsLostOnlyAfterASecond(String time, int size, long lost) {
    String burst = (", " + time).repeat(size);
    String scenario =
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        network: { latency: 1ms }
        workload: { clients: 1, open: 1, work: 100ms, timeout: 5s, arrivals: { times: [0s%s] } }
        """;

    Availability measured = Run.of(scenario.formatted(burst)).completed().result().availability();

    assertThat(measured.due() - measured.succeeded()).isEqualTo(lost);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause: { target: servers }", "slow: { target: servers, factor: 100x }"})
  void aQueueBehindSlowResponsesIsLostSooner(String fault) {
    String scenario =
        """
        duration: 10s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 2, open: 1, rate: 400/s, arrivals: constant }
        faults: [{ at: 9100ms, %s }]
        """;

    assertThat(Run.of(scenario.formatted(fault)).availability()).isBetween(0.90, 0.93);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aQueueBehindAResponseOfTheUsualTailIsNotLost(int seed) {
    assertThat(Run.of(LONG_TAIL, "seed=" + (20 + seed)).availability()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", { every: 1s, from: 1200ms, until: 8s, for: 250ms, pause: { target: servers } }"
      })
  void earlierPausesDoNotExcuseAStallAtTheEnd(String earlier) {
    String cluster =
        """
        duration: 10s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 4, open: 1, rate: 100/s }
        """;
    String faults = "faults=[{ at: 9400ms, pause: { target: servers } }" + earlier + "]";

    assertThat(Run.of(cluster, faults).availability()).isLessThan(0.96);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4})
  void theRetriesOfALossyNetworkDoNotExcuseATotalStall(int seed) {
    String stalled =
        """
        duration: 10s
        system: { protocol: raft, nodes: 3 }
        network: { loss: 1% }
        workload: { clients: 10, open: 1, rate: 100/s }
        faults: [{ at: 9700ms, pause: { target: servers } }]
        """;

    assertThat(Run.of(stalled, "seed=" + seed).availability()).isLessThan(0.99);
  }

  /** The clients can no longer keep up, although no response is slower than earlier ones. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4})
  void aLongTailDoesNotExcuseAnOverloadAtTheEnd(int seed) {
    String slow = "faults=[{ at: 9100ms, slow: { target: servers, by: 8ms } }]";

    assertThat(Run.of(LONG_TAIL, "duration=10s", "seed=" + seed, slow).availability())
        .isLessThan(0.95);
  }

  /** No election timer fires until the recovery phase corrects the clocks. */
  @Test
  void slowClocksCanStallASystem() {
    String stalled =
        """
        duration: 10s
        system: { protocol: raft, nodes: 3, config: { electionTimeout: 500ms..600ms } }
        workload: { clients: 4, rate: 50/s, open: unlimited, timeout: 30s }
        faults:
          - { at: 6s, clock: { target: servers, drift: -90% } }
          - { at: 7s, for: 100ms, crash: { target: leader } }
        """;

    assertThat(Run.of(stalled).availability()).isBetween(0.68, 0.77);
  }

  @Test
  void aPauseThatHasEndedDoesNotLoseWhatWasInFlightAtItsStart() {
    String closedLoop =
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, config: { workers: 50 } }
        workload: { clients: 8, think: 0s, work: 90ms, timeout: 60s }
        faults: [{ at: 5s, for: 4999ms, pause: { target: servers } }]
        """;

    assertThat(Run.of(closedLoop).availability()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", { at: 1s, clock: { target: s1, jump: 1us } }"})
  void aSlowSystemHasItsResponseTimeAfterALongOutage(String harmless) {
    String faults =
        "faults=[{ at: 15s, for: 14900ms, pause: { target: servers } }" + harmless + "]";

    Run run = Run.of(SPACIOUS, "workload.work=2s", "workload.timeout=10s", faults);
    Run longer =
        Run.of(SPACIOUS, "workload.work=2s", "workload.timeout=10s", faults, "duration=40s");

    assertThat(totalLost(run)).isPositive().isEqualTo(totalLost(longer));
  }

  @Test
  void aHarmlessFaultJustBeforeAPauseThatEndsLosesNothing() {
    String faults =
        "faults=[{ at: 15s, for: 14900ms, pause: { target: servers } }, { at: 12s, for: 2900ms, slow: { target: s1, factor: 1.001x } }]";

    Run run = Run.of(SPACIOUS, "workload={ clients: 20, work: 2s, timeout: 60s }", faults);

    assertThat(run.availability()).isEqualTo(1);
  }

  @Test
  void refusalsOfAnEarlierStepDoNotHideAStall() {
    String stalled =
        """
        duration: 60s
        system:
          protocol: saga
          nodes: 3
          config:
            timeout: 100s
            services: [bank, post]
            steps:
              - { do: charge, at: bank, take: 1 money, of: customer, duration: 10ms, pivot: true }
              - { do: ship, at: post, duration: { exponential: { mean: 1s } } }
        workload: { service: orders, clients: 4, rate: 20/s, arrivals: constant, open: unlimited, timeout: 7s, keys: { count: 10000 } }
        faults: [{ at: 20s, pause: { target: post } }]
        """;

    assertThat(Run.of(stalled, "system.config.steps[0].refuses=5%").availability())
        .isCloseTo(Run.of(stalled).availability(), within(0.02));
  }

  /** The requests of one second arrive just after the end, or long after it. */
  @ParameterizedTest
  @CsvSource({"29500ms, 0", "35s, 20"})
  void aHarmlessFaultDoesNotChangeWhatAnEarlierOneHolds(String latency, long lost) {
    String delayed =
        """
        duration: 60s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, config: { workers: 500 } }
        workload: { clients: 2, rate: 20/s, arrivals: constant, work: 1s, timeout: 60s }
        network: { tcp: false }
        faults:
          - { at: 30s, for: 1s, network: { to: [s1, s2], latency: %s } }
        """
            .formatted(latency);
    String harmless = "  - { at: 30500ms, for: 29400ms, slow: { target: s1, factor: 1.001x } }";

    assertThat(totalLost(Run.of(delayed))).isEqualTo(lost);
    assertThat(totalLost(Run.of(delayed + harmless))).isEqualTo(lost);
  }

  @Test
  void refusalsShowThatASlowSystemStillServes() {
    String refusing =
        """
        duration: 60s
        system:
          protocol: saga
          nodes: 2
          config:
            timeout: 30s
            services: [bank]
            steps: [{ do: charge, at: bank, take: 1 money, of: customer, refuses: 50%, duration: 200ms, pivot: true }]
        workload: { service: orders, clients: 4, rate: 50/s, arrivals: constant, open: unlimited, timeout: 60s, keys: { count: 10000 } }
        faults: [{ at: 20s, slow: { target: bank, factor: 15x } }]
        """;

    assertThat(Run.of(refusing).availability()).isEqualTo(1);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theVariationOfFewWaitsIsNoStall(int seed) {
    Run run = Run.of(SPACIOUS, "seed=" + seed, "workload.rate=5/s", "faults=[" + SLOW + "]");

    assertThat(run.availability()).isEqualTo(1);
  }

  /** The requests of the last 5.5 s are still open. */
  @Test
  void aSlowSystemThatStopsHasStalled() {
    String stop = "{ at: 28500ms, pause: { target: servers } }";

    Run run = Run.of(SPACIOUS, "workload.work=400ms", "faults=[" + SLOW + ", " + stop + "]");

    assertThat(run.availability()).isBetween(0.8, 0.86);
  }

  /** The second server holds half of the requests of the last 6 s. */
  @Test
  void aServerThatResumesDoesNotHideOneThatHangs() {
    String faults =
        "faults=[{ at: 24s, for: 5800ms, pause: { target: s1 } }, { at: 24s, pause: { target: s2 } }]";

    assertThat(Run.of(SPACIOUS, faults).availability()).isLessThan(0.91);
  }

  /** For the last 10 s, the servers get 10 requests a second and can serve 4. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aBriefOverloadWithFewOperationsIsAStall(int seed) {
    Run run =
        Run.of(
            SPACIOUS,
            "seed=" + seed,
            "system.config.workers=3",
            "workload.rate=10/s",
            "workload.arrivals=constant",
            "faults=[" + SLOW.replace("5s", "20s") + "]");

    assertThat(run.availability()).isLessThan(0.95);
  }

  @Test
  void theElectionThatTheRecoveryPhaseStartsLosesNothing() {
    String isolated =
        """
        seed: 3
        duration: 10s
        system: { protocol: raft, nodes: 3, config: { electionTimeout: 1s..2s } }
        network: { latency: 20ms }
        workload: { service: kv, clients: 4, rate: 200/s, open: unlimited, timeout: 500ms, keys: { count: 500 } }
        faults: [{ at: 5s, partition: { isolate: follower } }]
        """;

    assertThat(lost(Run.of(isolated))).isZero();
  }

  /** In five sixths of the run, 15 % of the requests outlast their timeout. */
  @Test
  void someTimeoutsDoNotMakeTheOtherOpenOperationsLost() {
    Run run =
        Run.of(
            SPACIOUS,
            "workload.work=200ms..400ms",
            "workload.timeout=3700ms",
            "faults=[" + SLOW + "]");

    assertThat(run.availability()).isBetween(0.85, 0.9);
  }

  /** A third of the run is lost, although its last 2 s are answered in the recovery phase. */
  @Test
  void steadyTimeoutsAreAStall() {
    String stop = "faults=[{ at: 20s, pause: { target: servers } }]";

    Run run =
        Run.of(
            SPACIOUS,
            "workload.arrivals=constant",
            "workload.work=5ms",
            "workload.timeout=2s",
            stop);

    assertThat(run.availability()).isBetween(0.66, 0.68);
  }

  @Test
  void aCrashJustBeforeTheEndLosesAsManyAsInALongerRun() {
    String crash =
        """
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 200 } }
        workload: { clients: 2, rate: 1000/s, work: 5ms, timeout: 500ms }
        faults: [{ at: 1910ms, for: 50ms, crash: { target: servers } }]
        """;

    assertThat(lost(Run.of(crash, "duration=2s")))
        .isPositive()
        .isEqualTo(lost(Run.of(crash, "duration=3s")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 14s, clock: { target: s2, jump: 1us } }",
        "{ at: 18s, clock: { target: s2, jump: 1us } }",
        "{ at: 19s, for: 900ms, clock: { target: s2, jump: 1us } }",
        "{ at: 10s, for: 9900ms, network: { from: s1, to: s2, latency: 1ms } }"
      })
  void aHarmlessFaultDoesNotHideAnOverloadAtTheEnd(String fault) {
    String overloaded =
        """
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 1, queue: 5000, balancers: { attemptTimeout: 60s } } }
        workload: { clients: 2, arrivals: { curve: [{ at: 0s, rate: 1/s }, { at: 20s, rate: 170/s }] }, work: 20ms, timeout: 60s }
        """;

    Run run = Run.of(overloaded, "faults=[" + fault + "]");

    assertThat(run.availability()).isLessThan(0.9).isEqualTo(Run.of(overloaded).availability());
  }

  /** The queue grows too slowly for a dip, and by only 8 % after the clock's jump. */
  @Test
  void aLateHarmlessFaultDoesNotMakeAGrowingQueueSteady() {
    String overloaded =
        """
        duration: 120s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 1, balancers: { attemptTimeout: 60s } } }
        workload: { clients: 2, rate: 3/s, arrivals: constant, work: 500ms, timeout: 60s }
        faults: [{ at: 20s, slow: { target: servers, factor: 1.55x } }, { at: 82s, clock: { target: s2, jump: 1us } }]
        """;

    assertThat(Run.of(overloaded).availability()).isLessThan(0.95);
  }

  @Test
  void aSlowSystemIsNotStalledAtTheEndOfALongRun() {
    String slower =
        """
        duration: 1h
        system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, config: { workers: 200 } }
        workload: { clients: 1, rate: 5/s, arrivals: constant, work: 200ms, timeout: 30s }
        faults: [{ at: 30m, slow: { target: servers, factor: 10x } }]
        """;

    assertThat(Run.of(slower).availability()).isEqualTo(1);
  }

  private static long lost(Run run) {
    return run.completed().result().impacts().getFirst().lost();
  }

  private static long totalLost(Run run) {
    return run.completed().result().impacts().stream().mapToLong(FaultImpact::lost).sum();
  }
}
