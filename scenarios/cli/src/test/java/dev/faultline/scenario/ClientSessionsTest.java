package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.execution.ClientLoadDiagnostics;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import dev.faultline.workload.SessionPool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Open-loop load on protocols whose clients have one operation open at a time. */
@Tag("system")
class ClientSessionsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final NodeId C1 = NodeId.of("c1");
  private static final long MILLISECOND = 1_000_000;

  /** An operation takes two round trips of 40 ms, so the one client needs about eight sessions. */
  private static final String BUSY =
      """
      duration: 3s
      history: full
      system: { protocol: raft, nodes: 3 }
      network: { latency: 20ms }
      workload: { clients: 1, rate: 100/s, arrivals: constant, open: unlimited, keys: { count: 200 } }
      """;

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "sessions", List.of(overrides));
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(PROTOCOLS).run(scenario).result();
  }

  private static Stream<GaugeSeries.Change> level(RunResult result, String name) {
    return result.levels().stream()
        .filter(level -> level.name().equals(name))
        .flatMap(level -> level.changes().stream());
  }

  private static long peak(RunResult result, String name) {
    return level(result, name).mapToLong(GaugeSeries.Change::value).max().orElse(0);
  }

  private static List<Operation> succeeded(RunResult result) {
    return result.history().stream().filter(each -> each.outcome() instanceof Outcome.Ok).toList();
  }

  static Stream<String> protocols() {
    return PROTOCOLS.all().stream()
        .filter(protocol -> protocol.getClass().getName().startsWith("dev.faultline.protocols."))
        .filter(protocol -> !protocol.multiplexes())
        .map(Protocol::name);
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void everyProtocolStartsOperationsWhenDueKeepsItsRulesAndReplays(String protocol) {
    Scenario scenario =
        load(
            """
            duration: 3s
            history: full
            network: { latency: 1ms..5ms }
            workload: { clients: 2, rate: 30/s, open: unlimited }
            faults:
              - { at: 1s, for: 400ms, partition: { isolate: c1 } }
              - { at: 1300ms, for: 200ms, crash: { target: c1 } }
              - { at: 2s, for: 300ms, pause: { target: c2 } }
            """,
            "system.protocol=" + protocol);
    RunResult result = run(scenario);

    assertThat(result.violations()).isEmpty();
    assertThat(peak(result, SessionPool.LEVEL)).isGreaterThan(2);
    assertThat(result.history())
        .filteredOn(each -> each.intended() < scenario.duration().toNanos())
        .hasSameSizeAs(result.operations())
        .allMatch(each -> each.invoked() == each.intended());
    assertThat(succeeded(result).size()).isGreaterThan(result.operations().size() / 2);

    Scenario recording =
        load(
            new ScenarioWriter(PROTOCOLS).print(scenario.recording(result, "t"), Optional.empty()));
    for (Retention kept : Retention.values()) {
      assertThat(run(recording.keeping(kept)).fingerprint()).isEqualTo(result.fingerprint());
    }
  }

  @Test
  void writesThatWaitOutAnOutageTakeAsLongAsWithAClientEach() {
    String outage =
        """
        duration: 10s
        history: full
        system: { protocol: primary-backup, nodes: { servers: 2, monitors: 3 }, config: { minInSync: 2 } }
        workload: { clients: 2, rate: 10/s, arrivals: constant, mix: { put: 100% }, timeout: 30s }
        faults: [{ at: 2s, crash: { target: n2 } }]
        """;
    RunResult pooled = run(load(outage, "workload.open=unlimited"));
    RunResult many = run(load(outage, "workload.clients=100"));

    assertThat(latencies(pooled)).hasSize(100);
    assertThat(latencies(pooled).get(89))
        .isBetween(latencies(many).get(89) - 500, latencies(many).get(89) + 500)
        .isGreaterThan(6_000);
  }

  /** Of what was due in the first ten seconds and succeeded: milliseconds, ascending. */
  private static List<Long> latencies(RunResult result) {
    return succeeded(result).stream()
        .filter(each -> each.intended() < 10_000 * MILLISECOND)
        .map(each -> (each.completed() - each.intended()) / MILLISECOND)
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"crash: { target: c1 }", "pause: { target: c1 }", "partition: { isolate: c1 }"})
  void aFaultOfTheClientHitsAllItsSessions(String fault) {
    RunResult result = run(load(BUSY, "faults=[{ at: 2s, for: 500ms, " + fault + " }]"));

    assertThat(result.violations()).isEmpty();
    assertThat(succeeded(result))
        .anyMatch(each -> each.completed() < 2_000 * MILLISECOND)
        .noneMatch(each ->
            each.completed() > 2_000 * MILLISECOND && each.completed() < 2_500 * MILLISECOND)
        .anyMatch(each -> each.intended() > 2_500 * MILLISECOND);
  }

  @Test
  void sessionsUseTheLinksOfTheirClient() {
    RunResult result =
        run(load(BUSY, "network={ latency: 1ms, links: [{ from: [c1], latency: 50ms }] }"));

    assertThat(peak(result, SessionPool.LEVEL)).isGreaterThan(4);
    assertThat(latencies(result)).hasSizeGreaterThanOrEqualTo(300).allMatch(millis -> millis >= 50);
  }

  @Test
  void aSessionStandsWhereItsClientStands() {
    Scenario scenario = load(BUSY, "network={ regions: { near: [n1, n2, n3], far: [c1] } }");

    assertThat(scenario.placement().locality(C1.session(7)).region()).isEqualTo("far");
  }

  @Test
  void idleSessionsAreReused() {
    RunResult calm = run(load(BUSY, "workload.timeout=200ms"));
    RunResult cutOff =
        run(
            load(
                BUSY,
                "workload.timeout=200ms",
                "faults=[{ at: 1s, for: 1s, partition: { isolate: c1 } }]"));

    // 100/s for 200 ms, whether operations end with an answer or with their timeout.
    assertThat(peak(calm, SessionPool.LEVEL)).isBetween(8L, 21L);
    assertThat(peak(cutOff, SessionPool.LEVEL)).isBetween(20L, 21L);
    assertThat(ClientLoadDiagnostics.sessionLimit(cutOff)).isEmpty();
  }

  @Test
  void aClosedLoopKeepsAsManySessionsBusyAsItSays() {
    String closed = "workload={ clients: 1, keys: { count: 200 }, open: %s }";

    assertThat(peak(run(load(BUSY, closed.formatted(4))), SessionPool.LEVEL)).isEqualTo(4);
    assertThat(run(load(BUSY, closed.formatted("unlimited"))).levels()).isEmpty();
  }

  @Test
  void beyondTheLimitOperationsWaitAndTheUserIsTold() {
    RunResult result =
        run(
            load(
                BUSY,
                "duration=120ms",
                "workload.rate=10000/s",
                "workload.keys.count=100000",
                "recovery=false"));

    assertThat(peak(result, SessionPool.LEVEL)).isEqualTo(SessionPool.LIMIT);
    assertThat(ClientLoadDiagnostics.sessionLimit(result).orElseThrow())
        .contains("reached the limit");
  }

  @Test
  void levelsOfSessionsAddUpAndEndWithTheirClient() {
    RunResult result =
        run(
            load(
                BUSY,
                "system.protocol=redlock",
                "faults=[{ at: 1s, for: 1s, crash: { target: c1 } }]"));

    assertThat(peak(result, "holders")).isGreaterThan(1);
    assertThat(
            level(result, "holders")
                .filter(change -> change.time() < 2_000 * MILLISECOND)
                .toList()
                .getLast())
        .isEqualTo(new GaugeSeries.Change(1_000 * MILLISECOND, 0));
  }

  @Test
  void aViolationNamesTheSessionAndItsEvidenceTheMachine() {
    String deposed =
        """
        duration: 6s
        system: { protocol: coordination, nodes: 3, flaw: Z22 }
        workload: { clients: 2, timeout: 5s, open: unlimited }
        operations:
          - { at: 0.9s, client: c1, elect: { election: other, work: 300ms } }
          - { at: 1s, client: c1, elect: { election: scheduler, work: 2.5s } }
          - { at: 1.1s, client: c2, elect: { election: scheduler, work: 1s } }
        faults: [{ at: 1.5s, for: 3s, partition: [[c1], [servers]] }]
        """;
    Violation violation = run(load(deposed)).violations().getFirst();

    assertThat(violation.message()).startsWith("c1-s2 acted as leader");
    assertThat(violation.evidence().getLast().node()).isEqualTo(C1);
  }

  @Test
  void tracesKnowMachinesOnly() {
    PreparedRun prepared = load(BUSY, "system.protocol=lock").prepare(PROTOCOLS);
    Set<NodeId> seen = new TreeSet<>();
    Options tracing =
        Options.DEFAULT.tracing(entry -> {
          if (entry instanceof TraceEntry.Reported reported) {
            seen.add(reported.node());
          } else if (entry instanceof TraceEntry.Handled handled) {
            seen.add(handled.node());
            handled.peer().ifPresent(seen::add);
          }
        });
    new Simulation(prepared.deployment(), prepared.settings(), tracing)
        .runUntil(Duration.ofSeconds(2));

    assertThat(seen).contains(C1).allMatch(node -> node.machine().equals(node));
  }
}
