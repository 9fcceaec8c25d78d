package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.PRODUCER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.figures.MetricSubject;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The subjects of outages, and the names of errors. */
@Tag("system")
class SendLabelsTest {
  private static final String SCENARIO =
      """
      duration: 40s
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 1, consumers: 0 }
        config:
          broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
          producer: { request.timeout.ms: 2s }
      network: { latency: 1ms, tcp: true }
      workload: { clients: 1, rate: 30/s, keys: { count: 1000 }, timeout: 10s }
      """;
  private static final String UNREACHABLE =
      "faults=[{ at: 5s, for: 30s, partition: [[b1], [clients]] }]";
  private static final String TRANSACTIONAL = PRODUCER + "transactional.id=t";

  private static LibraryRun run(String... overrides) {
    return new LibraryRun(Scenarios.runPassing(Scenarios.parse(SCENARIO, overrides)));
  }

  private static ServiceLevels levels(LibraryRun run) {
    return run.result().traffic().serviceLevels();
  }

  private static List<String> failures(LibraryRun run) {
    return levels(run).failures(0, run.result().duration()).stream()
        .map(count -> count.reason().describe())
        .toList();
  }

  @Test
  void anUnreachableLeaderIsAnOutageOfItsPartition() {
    LibraryRun run = run(UNREACHABLE, PRODUCER + "delivery.timeout.ms=5s");

    assertThat(levels(run).outages()).hasSize(1);
    SubjectOutage outage = levels(run).outages().getFirst();
    assertThat(outage.subject().part()).contains(MetricSubject.of("partition", "events-0"));
    assertThat(outage.from() / 1e9).isCloseTo(5, within(0.5));
    assertThat(outage.to() / 1e9).isBetween(35.0, 36.5);
    assertThat(outage.share()).isCloseTo(1 / 3.0, within(0.06));
    assertThat(failures(run))
        .containsExactly(
            "failed: TimeoutException after NetworkException", "timed out after NetworkException");
  }

  @Test
  void healthyLeadersAreQualifiedOnlyIfSendsWereDisrupted() {
    assertThat(run(UNREACHABLE).log().figures().hasDisruptedSends()).isTrue();
    assertThat(run("recovery=false").log().figures().hasDisruptedSends()).isFalse();
  }

  @Test
  void intendedAbortsAndWaitsAreNoDisruption() {
    LibraryRun run =
        run(TRANSACTIONAL, "system.config.aborts=20%", "system.config.commitInterval=2s");

    assertThat(run.log().figures().hasDisruptedSends()).isFalse();
    assertThat(run(PRODUCER + "linger.ms=2s").log().figures().hasDisruptedSends()).isFalse();
  }

  @Test
  void intendedAbortsHideNoTimeouts() {
    String[] aborting = {TRANSACTIONAL, "system.config.aborts=20%", "workload.timeout=900ms"};
    KafkaRunMetrics disrupted = run(Scenarios.prepend(UNREACHABLE, aborting)).log().figures();

    assertThat(disrupted.hasDisruptedSends()).isTrue();
    assertThat(disrupted.hasTimedOutSends()).isTrue();
    KafkaRunMetrics calm = run(aborting).log().figures();
    assertThat(calm.hasDisruptedSends()).isFalse();
    assertThat(calm.hasTimedOutSends()).isFalse();
  }

  @Test
  void aDefiniteErrorIsADisruptionButNoTimeout() {
    LibraryRun run =
        run(
            "faults=[{ at: 5s, stop: { target: [b2, b3] } }]",
            "workload={ clients: 1, arrivals: { times: [2s, 30s] }, timeout: 10s }",
            PRODUCER + "retries=0");

    assertThat(failures(run)).containsExactly("failed: NotEnoughReplicas");
    assertThat(run.log().figures().hasDisruptedSends()).isTrue();
    assertThat(run.log().figures().hasTimedOutSends()).isFalse();
  }

  @Test
  void sendsBehindARefusedBatchHaveItsError() {
    assertThat(failures(run("faults=[{ at: 5s, for: 30s, stop: { target: [b2, b3] } }]")))
        .containsExactly("timed out after NotEnoughReplicas");
  }

  @Test
  void aSendWithoutRetriesFailsWithTheBrokersError() {
    assertThat(
            failures(
                run(
                    "faults=[{ at: 5s, for: 30s, stop: { target: [b2, b3] } }]",
                    PRODUCER + "retries=0")))
        .startsWith("failed: NotEnoughReplicas");
  }

  @Test
  void aTopicWithoutLeadersIsOneSubject() {
    LibraryRun run =
        run(
            BROKER + "default.replication.factor=1",
            BROKER + "min.insync.replicas=1",
            "system.config.topics={ a: { partitions: 2 }, b: { partitions: 1 } }",
            "faults=[{ at: 5s, for: 30s, stop: { target: [b1, b2] } }]");

    assertThat(levels(run).outages())
        .extracting(outage -> outage.subject().name())
        .containsExactly("topic a");
    assertThat(failures(run)).startsWith("timed out after LeaderNotAvailable");
  }

  /** Some of these seeds abort all early transactions, or several in a row. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void longTransactionsThatAbortLeaveTheAvailabilityDecided(int seed) {
    String yaml =
        """
        duration: 20s
        system:
          protocol: kafka
          nodes: { brokers: 3, controllers: 1, consumers: 0 }
          config:
            aborts: 30%
            commitInterval: 1s
            broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
            producer: { request.timeout.ms: 2s, transactional.id: t }
        network: { latency: 1ms, tcp: true }
        workload: { clients: 1, rate: 100/s, keys: { count: 1000 }, timeout: 10s, open: unlimited }
        checks: [kafka, { availability: { atLeast: 99% } }]
        """;
    assertThat(
            Scenarios.run(
                    Scenarios.parse(
                        yaml,
                        "seed=" + seed,
                        "system.config.commitInterval=2s",
                        "system.config.aborts=50%"))
                .verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void intendedAbortsAreNeitherLossesNorOutages() {
    LibraryRun run = run(TRANSACTIONAL, "system.config.aborts=50%");

    assertThat(failures(run)).isEmpty();
    assertThat(levels(run).outages()).isEmpty();
  }

  @Test
  void sendsThatWaitForATransactionHaveItsError() {
    assertThat(
            failures(
                run(TRANSACTIONAL, "faults=[{ at: 0s, for: 35s, kill: { target: brokers } }]")))
        .containsExactly("timed out after CoordinatorNotAvailable");
  }
}
