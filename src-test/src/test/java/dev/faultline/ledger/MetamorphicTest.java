package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.CompletedRun;
import dev.faultline.library.BuiltInModels;
import dev.faultline.scenario.file.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Changes of a scenario that must leave a figure alone, or may move it in one direction only. */
@Tag("system")
class MetamorphicTest {
  /** A job that ends within the timeouts of these tests. */
  private static final String QUICK_JOB =
      "{ job: { input: 1MiB, map: { rate: 1GB/s }, mapreduce.job.reduces: 0 }, hdfs: { dfs.blocksize: 1m }, heartbeatInterval: 50ms }";

  private static final int SEEDS = Integer.getInteger("faultline.metamorphic.seeds", 1);

  /** With Kafka's default timeouts, the outage would outlast the run. */
  private static final String QUICK_KAFKA =
      """
      { broker: { num.partitions: 3, broker.session.timeout.ms: 1s, broker.heartbeat.interval.ms: 200,
          request.timeout.ms: 500, controller.quorum.fetch.timeout.ms: 500 },
        producer: { request.timeout.ms: 500, socket.connection.setup.timeout.ms: 500 } }\
      """;

  static Stream<Arguments> protocolsAndSeeds() {
    return BuiltInModels.names().stream()
        .flatMap(name ->
            Stream.iterate(1, seed -> seed + 1).limit(SEEDS).map(seed -> Arguments.of(name, seed)));
  }

  /** Jobs have no recovery time. */
  static Stream<Arguments> protocolsWithRecoveryTimes() {
    return protocolsAndSeeds().filter(each -> !each.get()[0].equals("mapreduce"));
  }

  /** The load is light, so that the system and not a queue at the clients decides the figures. */
  private static String incident(String protocol, int seed, String target, String duration) {
    return """
    name: incident
    seed: %d
    duration: 12s
    system: { protocol: %s, config: %s }
    workload: { clients: 4, rate: 10/s, arrivals: constant, timeout: 8s }
    recovery: false
    history: full
    faults: [{ at: 3s, for: %s, crash: { target: %s } }]
    checks: [{ availability: { atLeast: 1%% } }]
    """
        .formatted(
            seed, protocol, protocol.equals("mapreduce") ? QUICK_JOB : "{}", duration, target);
  }

  private static List<String> times(Run run) {
    JsonNode fault = run.json().at("/faults/0");
    return Stream.of("detect", "detectMillis", "recover", "recoverMillis")
        .map(key -> key + " " + fault.required(key))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("protocolsWithRecoveryTimes")
  void timeoutCalmTailAndIdleClientsChangeNoTimeOfAFault(String protocol, int seed) {
    // Reading a block takes over a second, so a shorter stall is not slow.
    String yaml =
        protocol.equals("block-store")
            ? incident(protocol, seed, "majority", "4s")
            : incident(protocol, seed, "all", "1500ms");
    if (protocol.equals("kafka") || protocol.equals("stream")) {
      yaml = yaml.replace("config: {}", "config: " + QUICK_KAFKA);
    }
    Run base = Run.of(yaml);
    List<String> times = times(base);

    assertThat(base.json().at("/faults/0/recover").asString()).isEqualTo("measured");
    // Both timeouts outlast the outage. A shorter one changes what clients send, and when.
    assertThat(times(Run.of(yaml, "workload.timeout=60s"))).as("timeout").isEqualTo(times);
    assertThat(times(Run.of(yaml, "duration=30s"))).as("calm tail").isEqualTo(times);
    // With a gate, the load of a recording cannot be overridden.
    Run idle = Run.of(listed(base), "workload.clients=12", "checks=[" + protocol + "]");
    assertThat(times(idle)).as("idle").isEqualTo(times);
  }

  /** With its operations listed, a scenario gives further clients nothing to do. */
  private static String listed(Run run) {
    CompletedRun completed = run.completed();
    return new ScenarioWriter(Run.PROTOCOLS)
        .print(completed.scenario().recording(completed.result(), "test"), Optional.empty());
  }

  @ParameterizedTest
  @MethodSource("protocolsAndSeeds")
  void aLongerOrWiderCrashNeverRaisesAvailability(String protocol, int seed) {
    List<Double> shares =
        Stream.of(
                incident(protocol, seed, "majority", "500ms"),
                incident(protocol, seed, "all", "3s"),
                incident(protocol, seed, "all", "6s"),
                incident(protocol, seed, "all", "9s"))
            .map(yaml -> Run.of(yaml, "workload.timeout=1s").availability())
            .toList();

    assertThat(shares.reversed()).isSorted();
    assertThat(shares.getLast()).isLessThan(shares.getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel"})
  void refusingMoreOrdersDoesNotRaiseAvailability(String protocol) {
    String yaml =
        """
        name: refusals
        duration: 8s
        system:
          protocol: %s
          nodes: 3
          config:
            services: [stock, bank]
            steps:
              - { do: reserve, undo: release, at: stock }
              - { do: charge, at: bank, refuses: %d%% }
        workload: { service: orders, clients: 40, rate: 50/s, arrivals: constant, mix: { order: 100%% } }
        faults: [{ at: 2s, for: 3s, crash: { target: all } }]
        checks: [{ availability: { atLeast: 1%% } }]
        """;
    List<Run> runs =
        Stream.of(0, 40, 80).map(percent -> Run.of(yaml.formatted(protocol, percent))).toList();

    assertThat(runs.stream().map(run -> run.json().at("/ledger/refused").asLong()).toList())
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(runs.stream().map(Run::availability).toList().reversed()).isSorted();
    assertThat(runs.getFirst().availability()).isLessThan(0.9);
  }
}
