package dev.faultline.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.IdleFault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients see of {@code slow} and {@code isolate}. */
@Tag("system")
class FaultEffectsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String KAFKA =
      """
      duration: 8s
      recovery: false
      system:
        protocol: kafka
        config: { broker: { num.partitions: 1, default.replication.factor: 3 } }
      workload: { clients: 1, rate: 10/s, timeout: 2m }
      measure: { from: 3s }
      faults: [{ at: 2s, slow: { target: [b2], factor: 200x } }]
      """;

  private static final String SHOP =
      """
      duration: 6s
      recovery: false
      system:
        protocol: services
        config:
          ingress: { routes: { web: 100% } }
          services:
            web: { endpoints: { page: { calls: [{ call: db, fallback: backup }] } } }
            db: { database: true, endpoints: { query: { cpu: 0s, wait: 10ms } } }
            backup: { readinessProbe: { periodSeconds: 1 } }
      workload: { clients: 1, rate: 10/s, timeout: 5s }
      """;

  private static final String RAFT =
      """
      duration: 3s
      recovery: false
      system: { protocol: raft }
      workload: { clients: 1, rate: 10/s }
      """;

  private static final String SLOW_LEADER =
      "faults=[{ at: 1s, slow: { target: leader, factor: 200x } }]";

  private static RunResult run(String yaml, String... overrides) {
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS).parse(yaml, "test", List.of(overrides)).prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }

  private static Duration meanLatency(RunResult result) {
    return Duration.ofNanos(result.traffic().measured().latencies().mean());
  }

  private static Duration maxLatency(RunResult result) {
    return Duration.ofNanos(result.traffic().measured().latencies().max());
  }

  @Test
  void aSlowKafkaFollowerDelaysWritesThatWaitForAllReplicas() {
    Duration calm = meanLatency(run(KAFKA, "faults=[]"));
    RunResult slowed = run(KAFKA);
    assertThat(meanLatency(slowed)).isGreaterThan(calm.plusMillis(15));
    assertThat(slowed.faults().getFirst().label()).isEqualTo("slow b2 (assumed 20ms per message)");
    assertThat(run(KAFKA, "faults[0].slow.by=5ms").faults().getFirst().label()).contains("25ms");
    assertThat(slowed.computeIdleFaults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"faults[0].slow.by=20ms", "system.serviceTime=100us"})
  void whatTheReportOfAnIdleSlowdownRecommendsWorks(String cure) {
    RunResult idle = run(RAFT, SLOW_LEADER, "disk.sync=0ms");
    assertThat(idle.computeIdleFaults())
        .singleElement()
        .extracting(IdleFault::why)
        .asString()
        .contains("by: ", "system.serviceTime");
    RunResult cured = run(RAFT, SLOW_LEADER, "disk.sync=0ms", cure);
    assertThat(cured.computeIdleFaults()).isEmpty();
    assertThat(meanLatency(cured)).isGreaterThan(meanLatency(idle).plusMillis(15));
  }

  @Test
  void aSlowDiskDelaysAKafkaBrokerWithFreeAppendsOnlyIfItFlushes() {
    String disk = "faults=[{ at: 2s, disk: { target: b2, sync: 100x } }]";
    RunResult cached = run(KAFKA, disk, "system.config={ writeback: 1s, appendTime: 0s }");
    assertThat(cached.computeIdleFaults().getFirst().why())
        .contains("log.flush.interval.messages: 1");
    RunResult betweenSyncs =
        run(KAFKA, disk, "faults[0].for=1s", "system.config={ writeback: 5s, appendTime: 0s }");
    assertThat(betweenSyncs.computeIdleFaults()).isEqualTo(cached.computeIdleFaults());
    RunResult flushed =
        run(
            KAFKA,
            disk,
            "system.config.broker={ log.flush.interval.messages: 1, default.replication.factor: 3 }");
    assertThat(flushed.computeIdleFaults()).isEmpty();
    assertThat(meanLatency(flushed)).isGreaterThan(meanLatency(cached).plusMillis(40));
  }

  @Test
  void aSlowSyncThatOutlastsItsFaultActsIfACrashInterruptsIt() {
    String disk = "{ at: 2s, for: 2s, disk: { target: b2, sync: 20000x } }";
    String writeback = "system.config={ writeback: 1s, appendTime: 0s }";
    assertThat(run(KAFKA, "faults=[" + disk + "]", writeback).computeIdleFaults()).hasSize(1);
    String crash = "{ at: 6s, crash: { target: b2 } }";
    assertThat(run(KAFKA, "faults=[" + disk + ", " + crash + "]", writeback).computeIdleFaults())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "slow: { target: all, factor: 100x } | system.serviceTime",
        "disk: { target: all, sync: 100x } | commitlog_sync: batch"
      })
  void slowingOnlyAPeriodicCommitLogIsReported(String fault, String advice) {
    String store =
        """
        duration: 13s
        recovery: false
        system: { protocol: quorum-store, config: { compactEvery: 100 } }
        workload: { clients: 1, rate: 10/s, mix: { put: 100%% } }
        faults: [{ at: 1s, %s }]
        """
            .formatted(fault);
    RunResult periodic = run(store);
    assertThat(meanLatency(periodic)).isEqualTo(meanLatency(run(store, "faults=[]")));
    assertThat(periodic.computeIdleFaults()).singleElement().asString().contains(advice);
    assertThat(run(store, "system.config.commitlog_sync=batch").computeIdleFaults()).isEmpty();
  }

  @Test
  void aSlowdownOfACrashedServerIsReportedWithoutAdvice() {
    String faults =
        "faults=[{ at: 1s, crash: { target: n1 } }, { at: 2s, slow: { target: n1, factor: 9x } }]";
    assertThat(run(RAFT, faults).computeIdleFaults())
        .extracting(IdleFault::why)
        .containsExactly("the target was down");
  }

  @ParameterizedTest
  @CsvSource({"loss: 100%", "latency: 50ms"})
  void networkFaultsThatChangeTheSameMessagesBothAct(String change) {
    String fault = "{ at: 1s, for: 1s, network: { " + change + " } }";
    String idle = "{ id: idle, at: 1s, for: 1s, network: { corrupt: 0.0001% } }";
    assertThat(
            run(RAFT, "faults=[" + String.join(", ", fault, fault, idle) + "]").computeIdleFaults())
        .extracting(IdleFault::id)
        .containsExactly("idle");
  }

  /** The fault matrix accepts a drift that changes nothing, so this shows that it is applied. */
  @Test
  void aDriftThatMovesTheElectionTimerActsEvenIfTheTimerNeverExpires() {
    String fault = "faults=[{ at: 1s, clock: { target: follower, drift: %s } }]";
    RunResult small = run(RAFT, fault.formatted("50%"));
    assertThat(small.computeIdleFaults()).isEmpty();
    assertThat(small.events()).isEqualTo(run(RAFT).events() + 1);
    assertThat(run(RAFT, fault.formatted("800%")).events()).isGreaterThan(small.events());
  }

  @Test
  void slowMultipliesTheWaitOfADatabase() {
    String fault = "faults=[{ at: 1s, for: 3s, slow: { target: db, factor: 20x } }]";
    assertThat(maxLatency(run(SHOP, fault)))
        .isBetween(Duration.ofMillis(200), Duration.ofMillis(220));
  }

  @Test
  void aStretchedWaitSpeedsUpWhenTheFaultEnds() {
    RunResult result =
        run(SHOP, "faults=[{ at: 1s, for: 1s, slow: { target: db, factor: 10000x } }]");
    assertThat(maxLatency(result)).isBetween(Duration.ofMillis(500), Duration.ofMillis(1100));
  }

  @Test
  void killingAServiceActsOnlyIfARequestCallsIt() {
    String kill = "{ at: 1s, kill: { target: backup } }";
    assertThat(run(SHOP, "faults=[" + kill + "]").computeIdleFaults())
        .extracting(IdleFault::why)
        .containsExactly("no request called backup after the fault began");
    assertThat(
            run(
                    SHOP,
                    "faults=[" + kill + "]",
                    "system.config.services.web.endpoints.page.calls=[db]")
                .computeIdleFaults())
        .extracting(IdleFault::why)
        .containsExactly("no request called backup; list it in 'calls' or 'ingress.routes'");
    assertThat(
            run(SHOP, "faults=[" + kill + ", { at: 2s, errors: { target: db } }]")
                .computeIdleFaults())
        .isEmpty();
  }

  @Test
  void killingSeveralServicesActsIfARequestCallsOneOfThem() {
    String kill = "faults=[{ at: 1s, kill: { target: [db, backup] } }]";
    String noFallback = "system.config.services.web.endpoints.page.calls=[db]";
    assertThat(run(SHOP, kill, noFallback).computeIdleFaults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"mqtt, b1", "coap, servers", "redlock, servers", "balancer, b1", "services, hosts"})
  void isolateCutsAStandaloneServerOffFromItsClients(String protocol, String target) {
    RunResult result = isolated(protocol, target);
    assertThat(result.traffic().measured().latencies().count()).isZero();
    assertThat(result.faults().getFirst().label()).endsWith("(clients cut off)");
  }

  @Test
  void isolateLeavesClientsConnectedToAReplica() {
    RunResult replicas = isolated("logical-clocks", "all");
    assertThat(replicas.traffic().measured().latencies().count()).isPositive();
    assertThat(replicas.faults().getFirst().label()).endsWith("(clients connected)");
  }

  private static RunResult isolated(String protocol, String target, String... overrides) {
    return run(
        """
        duration: 3s
        recovery: false
        system: { protocol: %s }
        workload: { clients: 2, rate: 10/s }
        measure: { from: 1s }
        faults: [{ at: 1s, partition: { isolate: %s } }]
        """
            .formatted(protocol, target),
        overrides);
  }
}
