package dev.faultline.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.maelstrom.system.MaelstromProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the correct nodes in {@code nodes/js} as processes, through a partition. */
@Tag("system")
class JavaScriptNodesTest {
  private static final Path NODES =
      Scenarios.ROOT.resolve("protocols/maelstrom/src/test/resources/nodes/js");

  @ParameterizedTest
  @CsvSource({
    "lin-kv, linearizable",
    "txn-list-append, strict-serializable",
    "txn-rw-register, read-committed",
    "kafka, kafka/no-lost-writes"
  })
  void aCorrectNodePasses(String workload, String check) {
    String yaml =
        """
        system:
          protocol: maelstrom
          nodes: 2
          config: { command: [node, %1$s.js], directory: '%2$s' }
        duration: 4s
        workload: { service: %1$s, clients: 4 }
        pacing: { rate: 40/s }
        faults: [{ at: 2s, for: 1s, partition: { isolate: n0 } }]
        checks: [maelstrom, %3$s]
        """
            .formatted(workload, NODES, check);
    Protocols protocols = Protocols.of(List.of(new MaelstromProtocol()));

    RunResult result =
        Scenarios.run(
            new ScenarioLoader(protocols).parse(yaml, workload, List.of()).prepare(protocols));

    assertThat(result.violations()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }
}
