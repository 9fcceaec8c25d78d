package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.figures.MetricUnit;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code timeToDetect} and {@code writesLost} give a verdict for a protocol, or warn beforehand.
 */
@Tag("system")
class FaultGatesByProtocolTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library");

  private static final Set<String> COUNT_LOST_WRITES =
      Set.of(
          "block-store",
          "controller",
          "coordination",
          "counter",
          "discovery",
          "kafka",
          "lock",
          "mqtt",
          "multi-paxos",
          "primary-backup",
          "quorum-store",
          "raft",
          "stream");

  /** With the settings of their calm scenarios: no health checks, and a single coordinator. */
  private static final Set<String> DETECT_NOTHING =
      Set.of(
          "balancer",
          "coap",
          "file-lock",
          "generals",
          "link",
          "logical-clocks",
          "paxos",
          "program",
          "redlock",
          "saga",
          "saga-by-events",
          "try-confirm-cancel",
          "two-phase-commit");

  @Test
  void warnsOfExactlyTheGatesThatCannotBeDecided() throws IOException {
    List<String> protocols;
    try (Stream<Path> folders = Files.list(LIBRARY)) {
      protocols =
          folders
              .filter(Files::isDirectory)
              .map(folder -> folder.getFileName().toString())
              .toList();
    }
    assertThat(protocols)
        .hasSizeGreaterThanOrEqualTo(30)
        .allSatisfy(protocol -> {
          String name = Map.of("consensus", "groups-decide").getOrDefault(protocol, "calm");
          String warnings =
              warnings(
                  load(
                      protocol + "/" + name,
                      "checks=[{ timeToDetect: '< 1s' }, { writesLost: '<= 0' }]"));

          assertThat(warnings.contains("use timeToRecover"))
              .as(protocol)
              .isEqualTo(DETECT_NOTHING.contains(protocol));
          assertThat(warnings.contains("does not count lost writes"))
              .as(protocol)
              .isEqualTo(!COUNT_LOST_WRITES.contains(protocol));
        });
  }

  @Test
  void namesTheChecksThatFindALostWrite() {
    assertThat(warnings(load("sharded-store/calm", "checks=[{ writesLost: '<= 0' }]")))
        .contains("use checks: [linearizable, sharded-store]");
  }

  /** The bounds follow from each scenario's timeouts. */
  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft/calm                       | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.4
          multi-paxos/calm                | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.4
          consensus/groups-decide         | 4s   | at: 2s, crash: { target: n4 }           | 0.01 | 1
          coordination/calm               | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.7
          lock/calm                       | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.7
          controller/calm                 | 4s   | at: 2s, crash: { target: m1 }           | 0.5  | 1.5
          discovery/calm                  | 4s   | at: 2s, crash: { target: i1 }           | 0.1  | 1.5
          counter/calm                    | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.4
          counter/g-counter               | 10s  | at: 2s, crash: { target: n1 }           | 0.01 | 5
          primary-backup/calm             | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 1
          quorum-store/calm               | 30s  | at: 2s, crash: { target: n1 }           | 5    | 25
          sharded-store/calm              | 4s   | at: 2s, crash: { target: n1 }           | 0.1  | 0.7
          sharded-store/calm              | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.7
          sharded-store/cache-nodes-lost  | 4s   | at: 2s, crash: { target: m1 }           | 0.01 | 1
          two-phase-commit/on-raft        | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.4
          two-phase-commit/on-multi-paxos | 4s   | at: 2s, crash: { target: leader }       | 0.1  | 0.4
          three-phase-commit/calm         | 4s   | at: 2s, crash: { target: n1 }           | 0.1  | 1
          kafka/calm                      | 15s  | at: 2s, crash: { target: b1 }           | 7    | 10
          kafka/calm                      | 15s  | at: 6s, crash: { target: [k2, k3] }     | 1    | 5
          block-store/calm                | 20s  | at: 2s, crash: { target: leader }       | 8    | 13
          mapreduce/calm                  | 20s  | at: 2s, crash: { target: m1 }           | 8    | 13
          stream/calm                     | 56s  | at: 2s, crash: { target: j1 }           | 40   | 51
          stream/calm                     | 56s  | at: 2s, crash: { target: [t1, t2, t3] } | 40   | 51
          mqtt/calm                       | 130s | at: 2s, crash: { target: b1 }           | 60   | 125
          services/calm                   | 10s  | at: 2s, kill: { target: api }           | 0    | 2
          """)
  void measuresTheTimeToDetect(String name, String duration, String fault, double from, double to) {
    Scenario scenario =
        load(
            name,
            "duration=" + duration,
            "recovery=false",
            "expect=pass",
            "faults=[{ " + fault + " }]",
            "checks=[{ timeToDetect: '< 1ns' }]");
    RunResult result = run(scenario).result();

    assertThat(warnings(scenario)).doesNotContain("timeToDetect");
    assertThat(result.impacts().getFirst().detect().measured())
        .hasValueSatisfying(nanos -> assertThat(nanos / 1e9).isBetween(from, to));
    assertThat(gate(result, "timeToDetect").verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest(name = "{0} {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quorum-store/calm          | lostWrites  | acknowledged writes | faults=[{ at: 2s, clock: { target: n2, jump: -9s } }] ; system.config.timestamps=coordinator
          quorum-store/calm          | lostWrites  | acknowledged writes | faults=[{ at: 4900ms, for: 50ms, crash: { target: all } }] ; workload.keys.count=1000
          quorum-store/calm          | lostWrites  | acknowledged writes | faults=[{ at: 2s, clock: { target: n2, jump: -9s } }] ; system.config.timestamps=coordinator ; system.config.cache={ ttl: 1s } ; system.nodes={ servers: 3, caches: 1 }
          mqtt/clean-session         | lost        | messages            | seed=2
          block-store/calm           | lostBlocks  | blocks              | faults=[{ at: 30s, wipe: { target: datanodes } }] ; duration=40s ; recovery=false
          stream/transaction-timeout | lostResults | results             | seed=1
          """)
  void everyViewShowsTheSameLostWrites(String name, String figure, String noun, String settings) {
    CompletedRun run =
        run(
            load(
                name,
                (settings + " ; expect=pass ; checks=[{ writesLost: '<= 0' }]").split(" ; ", -1)));
    RunResult result = run.result();
    long lost =
        result.measurements().value(figure).orElseThrow().knownAmount().orElseThrow().longValue();
    String count = MetricUnit.COUNT.format((double) lost);

    assertThat(lost).isPositive();
    assertThat(gate(result, "writesLost").verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(gate(result, "writesLost").why().orElseThrow()).contains(count);
    assertThat(RunSummaryFormatter.of(run, TerminalStyle.PLAIN))
        .containsPattern("data loss +" + count + " " + noun + " lost");
    assertThat(
            result.impacts().stream().mapToLong(impact -> impact.writesLost().orElseThrow()).max())
        .hasValue(lost);
  }

  @ParameterizedTest
  @CsvSource({"quorum-store/calm", "mqtt/calm", "block-store/calm", "stream/calm"})
  void passesWhereNoWriteIsLost(String name) {
    RunResult result = run(load(name, "duration=5s", "checks=[{ writesLost: '<= 0' }]")).result();

    assertThat(gate(result, "writesLost").verdict())
        .as(result.checks().toString())
        .isEqualTo(Verdict.PASS);
  }

  private static Scenario load(String name, String... settings) {
    return new ScenarioLoader(Run.PROTOCOLS)
        .load(LIBRARY.resolve(name + ".yaml"), List.of(settings));
  }

  private static String warnings(Scenario scenario) {
    return String.join(
        "\n",
        ScenarioDiagnostics.of(scenario, Run.PROTOCOLS).stream()
            .map(Diagnostic::sentence)
            .toList());
  }

  private static CompletedRun run(Scenario scenario) {
    return new Execution(scenario, Run.PROTOCOLS, true).run(Progress.NONE);
  }

  private static CheckResult gate(RunResult result, String name) {
    return result.checks().stream()
        .filter(check -> check.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
