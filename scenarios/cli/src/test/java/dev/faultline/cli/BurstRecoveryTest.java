package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code timeToRecover} times a burst of losses that no fault caused from its own start. */
@Tag("system")
class BurstRecoveryTest extends GatesFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{ at: 1s, for: 100ms, clock: { target: s1, drift: 1% } }",
        "{ at: 18s, for: 100ms, clock: { target: s1, drift: 1% } }"
      })
  void rareSuccessesDoNotSplitABurstOfLossesThatNoFaultCaused(String fault) {
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: 1, config: { workers: 80, queue: 0 } }
            workload:
              clients: 4
              work: 3s
              timeout: 20s
              arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 7.9s, rate: 10/s }, { at: 8s, rate: 900/s }, { at: 10.8s, rate: 900/s }, { at: 10.9s, rate: 10/s }] }
            checks: [{ timeToRecover: "< 2s" }]
            faults: [%s]
            """
                .formatted(fault));

    assertThat(Verdicts.of(result)).startsWith("violation");
    JsonNode outages = result.at("/availability/outagesBySubject");
    assertThat(outages).hasSizeGreaterThan(5);
    assertThat(outages.valueStream().mapToLong(outage -> outage.get("lost").asLong()).sum())
        .as("each loss counts for one outage")
        .isEqualTo(result.at("/operations/failed").asLong());
  }

  @ParameterizedTest
  @CsvSource({"15000, 100ms", "15000, 35ms", "8000 9500 11000 12500 14000, 100ms"})
  void laterOutagesDoNotProlongAnOverloadThatARestartEnded(String laterMillis, String objective) {
    String later =
        Stream.of(laterMillis.split(" "))
            .map(at -> ", { at: %sms, for: 400ms, kill: { target: s1 } }".formatted(at))
            .collect(Collectors.joining());
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 10000 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              timeout: 500ms
              arrivals: { curve: [{ at: 0s, rate: 70/s }, { at: 4.9s, rate: 70/s }, { at: 5s, rate: 1500/s }, { at: 5.5s, rate: 1500/s }, { at: 5.6s, rate: 70/s }] }
            slo: { latency: %s }
            checks: [{ timeToRecover: "< 3s" }]
            faults: [{ at: 6s, for: 300ms, kill: { target: s1 } }%s]
            """
                .formatted(objective, later));

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /** The capacity is 100/s. The load exceeds it from 5 s to 13 s, or only at both ends of that. */
  @ParameterizedTest
  @CsvSource({"120/s, 120/s, violation", "150/s, 50/s, pass"})
  void aMildOverloadIsOneDipUnlessServiceRecovers(String peak, String between, String verdict) {
    JsonNode result =
        result(
            """
            duration: 16s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 30 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              timeout: 500ms
              arrivals:
                curve:
                  - { at: 0s, rate: 50/s }
                  - { at: 4.9s, rate: 50/s }
                  - { at: 5s, rate: %2$s }
                  - { at: 8s, rate: %2$s }
                  - { at: 8.1s, rate: %1$s }
                  - { at: 9.9s, rate: %1$s }
                  - { at: 10s, rate: %2$s }
                  - { at: 13s, rate: %2$s }
                  - { at: 13.1s, rate: 50/s }
            checks: [{ timeToRecover: "< 4s" }]
            """
                .formatted(between, peak));

    assertThat(Verdicts.of(result)).startsWith(verdict);
  }

  /** The capacity is 1 000/s. At 880/s, the short queue loses about 3 %. */
  @ParameterizedTest
  @ValueSource(strings = {"880/s", "0.5/s", "0/s"})
  void twoSpikesAreNotOneDipBecauseOfWhatLiesBetweenThem(String between) {
    JsonNode result =
        result(
            """
            duration: 15s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 10, queue: 5 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              arrivals:
                curve:
                  - { at: 0s, rate: 400/s }
                  - { at: 3.9s, rate: 400/s }
                  - { at: 4s, rate: 2000/s }
                  - { at: 5s, rate: 2000/s }
                  - { at: 5.1s, rate: %1$s }
                  - { at: 10.9s, rate: %1$s }
                  - { at: 11s, rate: 2000/s }
                  - { at: 12s, rate: 2000/s }
                  - { at: 12.1s, rate: 400/s }
            checks: [{ timeToRecover: "< 4s" }]
            """
                .formatted(between));

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /** The short queue loses a few operations all the time. */
  @Test
  void twoSecondsWithTheUsualLossesSeparateTwoSpikes() {
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 1 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              arrivals:
                curve:
                  - { at: 0s, rate: 50/s }
                  - { at: 9.9s, rate: 50/s }
                  - { at: 10s, rate: 400/s }
                  - { at: 11s, rate: 400/s }
                  - { at: 11.1s, rate: 50/s }
                  - { at: 12.9s, rate: 50/s }
                  - { at: 13s, rate: 400/s }
                  - { at: 14s, rate: 400/s }
                  - { at: 14.1s, rate: 50/s }
            checks: [{ timeToRecover: "< 3s" }]
            """);

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /**
   * The capacity is 10/s. At 7.5/s the queue loses about 5 %, but with these seeds almost nothing
   * before the spike, and about a tenth after it.
   */
  @ParameterizedTest
  @ValueSource(ints = {1098, 1105, 1113, 1190})
  void theUsualLossesOfAShortQueueDoNotProlongASpike(int seed) {
    assertThat(Verdicts.of(afterSpike(seed, "7.5/s"))).isIn("pass", "weak");
    assertThat(Verdicts.of(afterSpike(seed, "13/s"))).startsWith("violation");
  }

  private JsonNode afterSpike(int seed, String rate) {
    return result(
        """
        seed: %d
        duration: 100s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { queue: 5 } }
        workload:
          clients: 4
          work: { exponential: { mean: 100ms } }
          timeout: 5s
          arrivals:
            curve:
              - { at: 0s, rate: 7.5/s }
              - { at: 20s, rate: 7.5/s }
              - { at: 20s, rate: 40/s }
              - { at: 44s, rate: 40/s }
              - { at: 44s, rate: %s }
        checks: [{ timeToRecover: "< 30s" }]
        """
            .formatted(seed, rate));
  }

  /** The capacity is 2/s, and the load twice that for 40 s. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void aLongOverloadOfFewOperationsNeverPassesWithoutAWarning(int seed) {
    JsonNode result = slowOverload(seed, "4/s", "< 20s");

    assertThat(Verdicts.of(result) + result.get("diagnostics"))
        .containsPattern("^violation|^undecided|too few to time them as one dip");
  }

  /** With this seed, few operations arrive for over a second at 55 s. */
  @Test
  void aChanceGapInTheLoadDoesNotEndAnOverload() {
    assertThat(Verdicts.of(slowOverload(1, "8/s", "< 30s"))).startsWith("violation");
  }

  /** The capacity is 10/s, and the load exceeds it from 80 s to 140 s. */
  @ParameterizedTest
  @CsvSource({"1, 14, 14", "2, 14, 14", "3, 14, 14", "1, 12, 1000", "2, 12, 1000"})
  void spikesAtItsEndsDoNotShortenAnOverload(int seed, int between, int atEnd) {
    String scenario =
        oneServer(
            "100ms",
            240,
            "0 3",
            "79.9 3",
            "80 1000",
            "83 1000",
            "83.1 " + between,
            "136.9 " + between,
            "137 " + atEnd,
            "140 " + atEnd,
            "140.1 3");

    assertThat(verdict(scenario, "seed=" + seed, recoversWithin("55s"))).startsWith("violation");
    assertThat(verdict(scenario, "seed=" + seed, recoversWithin("62s"))).startsWith("pass");
  }

  @Test
  void aFewLossesInAPauseDoNotJoinTheSpikesAroundIt() {
    String scenario =
        oneServer(
            "10ms",
            50,
            "0 40",
            "9.99 40",
            "10 400",
            "10.99 400",
            "11 0.5",
            "20.99 0.5",
            "21 200",
            "21.14 200",
            "21.15 0.5",
            "39.99 0.5",
            "40 400",
            "40.99 400",
            "41 40");

    assertThat(verdict(scenario, recoversWithin("1100ms"))).isIn("pass", "weak");
  }

  @Test
  void aBurstEndsWhenTheLoadStopsButNotWhenTheRunDoes() {
    String[] spike = {"0 40", "9.99 40", "10 400", "13 400", "13.01 0"};

    assertThat(verdict(oneServer("10ms", 20, spike), recoversWithin("4s"))).startsWith("pass");
    assertThat(verdict(oneServer("10ms", 12, spike), recoversWithin("4s"))).startsWith("undecided");
  }

  /** No operation is open from 15 s to 60 s, and each success takes longer than an outage. */
  @Test
  void theIdleTimeAfterASpikeIsNoOutage() {
    String scenario =
        oneServer("400ms", 90, "0 1", "9.99 1", "10 100", "12 100", "12.01 0", "60 0", "60.01 1");

    assertThat(result(scenario).at("/availability/outages").valueStream())
        .allMatch(outage -> outage.get("toMillis").asDouble() < 15_000);
  }

  /** A quarter of the operations wait too long, in clusters of up to a few seconds. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void theUsualWaitsOfABusyQueueAreNoLongDip(int seed) {
    assertThat(
            verdict(
                oneServer("10ms", 120, "0 80", "120 80"),
                "seed=" + seed,
                "system.config.queue=1000",
                "slo.latency=40ms",
                recoversWithin("10s")))
        .as("undecided if the run ends in a cluster")
        .isIn("pass", "undecided");
  }

  @Test
  void anOverloadThatNeverEndsIsADipOnceTheQueueIsFull() {
    assertThat(
            verdict(
                oneServer("10ms", 20, "0 150", "20 150"),
                "system.config.queue=100",
                recoversWithin("10s")))
        .startsWith("violation");
  }

  @Test
  void anOverloadThatBeganInTheWarmUpIsComparedWithItsStart() {
    String scenario = oneServer("10ms", 30, "0 40", "7.99 40", "8 300", "30 300");

    assertThat(verdict(scenario, "measure.from=10s", recoversWithin("10s")))
        .startsWith("violation");
  }

  @ParameterizedTest
  @CsvSource({"1000, 30, 300", "500, 4, 40", "1000, 28, 45", "1000, 4, 12"})
  void regularBatchesAreASteadyLoad(int periodMillis, int size, int sizeInOverload) {
    String scenario = batches(periodMillis, size, sizeInOverload);
    String queue = "system.config.queue=" + size;

    assertThat(verdict(scenario, queue, recoversWithin("18s"))).startsWith("violation");
    assertThat(verdict(scenario, queue, recoversWithin("21s"))).doesNotStartWith("violation");
  }

  @Test
  void batchesThatAlwaysLoseTheirSecondHalfAreAnErrorRate() {
    assertThat(
            verdict(
                batches(1000, 400, 400),
                "system.config={ workers: 10, queue: 190 }",
                recoversWithin("5s")))
        .doesNotStartWith("violation");
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 900})
  void aHealthCheckBetweenBatchesDoesNotHideAnOverload(int offsetMillis) {
    String scenario =
        listed(
            60_000,
            time ->
                time % 1000 == offsetMillis
                    ? 1
                    : time % 1000 > 0 ? 0 : time / 20_000 == 1 ? 70 : 50);

    assertThat(verdict(scenario, "system.config.queue=50", recoversWithin("18s")))
        .startsWith("violation");
  }

  /** Every eighth second of the overload has fewer operations, and still loses half of them. */
  @Test
  void aQuieterSecondThatStillLosesIsNoRecovery() {
    String scenario =
        listed(
            60_000,
            time -> time % 1000 > 0 ? 0 : time / 20_000 != 1 ? 4 : time % 8000 == 0 ? 12 : 80);

    assertThat(verdict(scenario, recoversWithin("18s"))).startsWith("violation");
  }

  /** Twice the capacity arrives from 10 s to 20 s. */
  @Test
  void aLaterBatchDoesNotEraseAnOverload() {
    String scenario =
        listed(
            50_000,
            time -> time == 40_000 ? 8000 : time % (time / 10_000 == 1 ? 50 : 250) == 0 ? 1 : 0);

    assertThat(verdict(scenario, "workload.work=100ms", recoversWithin("8s")))
        .startsWith("violation");
  }

  @Test
  void lossesThatAreTheSameInEverySecondAreAnErrorRate() {
    String scenario = listed(60_000, time -> time % 1000 < 200 && time % 2 == 0 ? 1 : 0);

    assertThat(verdict(scenario, "system.config.queue=50", recoversWithin("5s")))
        .doesNotStartWith("violation");
  }

  /** The batches have another size from 20 s to 40 s. */
  private static String batches(int periodMillis, int size, int otherSize) {
    return listed(
        60_000, time -> time % periodMillis > 0 ? 0 : time / 20_000 == 1 ? otherSize : size);
  }

  /** Returns a scenario with a stated number of arrivals in each millisecond. */
  private static String listed(int millis, IntUnaryOperator arrivals) {
    String times =
        IntStream.range(0, millis)
            .mapToObj(time -> Collections.nCopies(arrivals.applyAsInt(time), time + "ms"))
            .flatMap(List::stream)
            .collect(Collectors.joining(", "));
    return oneServer("10ms", millis / 1000).replace("curve: [", "times: [" + times);
  }

  /** There is no load from 11 s to 30 s. */
  @ParameterizedTest
  @CsvSource({"crash, 2s, 500, 3000", "pause, 20300ms, 20000, 21000"})
  void anIdleTimeIsPartOfAnOutageOnlyIfTheNextOperationWaitsForTheFault(
      String fault, String length, double least, double most) {
    JsonNode outage =
        result(
                oneServer("400ms", 60, "0 20", "11 20", "11.01 0", "30 0", "30.01 20"),
                "workload.timeout=2s",
                "system.config.workers=50",
                "slo.latency=1s",
                "faults=[{ at: 10s, for: %s, %s: { target: s1 } }]".formatted(length, fault))
            .at("/availability/outages/0");

    assertThat(outage.get("toMillis").asDouble() - outage.get("fromMillis").asDouble())
        .isBetween(least, most);
  }

  private static String recoversWithin(String limit) {
    return "checks=[{ timeToRecover: '< " + limit + "' }]";
  }

  /** Each point of the load curve is a time in seconds and a rate, separated by a space. */
  private static String oneServer(String work, int seconds, String... points) {
    String curve =
        Stream.of(points)
            .map(point -> "{ at: " + point.replace(" ", "s, rate: ") + "/s }")
            .collect(Collectors.joining(", "));
    return """
    duration: %ds
    system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 5 } }
    network: { latency: 1ms, tcp: true }
    workload: { clients: 4, open: unlimited, work: %s, timeout: 10s, arrivals: { curve: [%s] } }
    slo: { latency: 5s }
    """
        .formatted(seconds, work, curve);
  }

  private JsonNode slowOverload(int seed, String rate, String limit) {
    return result(
        """
        seed: %1$d
        duration: 100s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 2 } }
        network: { latency: 1ms, tcp: true }
        workload:
          clients: 4
          open: unlimited
          work: 500ms
          timeout: 10s
          arrivals: { curve: [{ at: 0s, rate: 0.5/s }, { at: 39.9s, rate: 0.5/s }, { at: 40s, rate: %2$s }, { at: 80s, rate: %2$s }, { at: 80.1s, rate: 0.5/s }] }
        slo: { latency: 5s }
        checks: [{ timeToRecover: "%3$s" }]
        """
            .formatted(seed, rate, limit));
  }
}
