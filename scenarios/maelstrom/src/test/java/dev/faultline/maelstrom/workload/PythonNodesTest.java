package dev.faultline.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the workloads for sets, counters and ids on real processes. */
@Tag("system")
class PythonNodesTest {
  private static final Path NODES =
      Scenarios.ROOT.resolve("protocols/maelstrom/src/test/resources/nodes/python");

  /** Prefers the system's interpreter to a version manager's script, which is slow to start. */
  private static final String PYTHON =
      Files.isExecutable(Path.of("/usr/bin/python3")) ? "/usr/bin/python3" : "python3";

  @ParameterizedTest
  @CsvSource({
    "broadcast, broadcast.py",
    "g-set, g_set.py",
    "g-counter, counter.py",
    "pn-counter, counter.py",
    "unique-ids, unique_ids.py"
  })
  void aCorrectNodePassesDespiteAPartition(String workload, String script) {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
                """
                duration: 4s
                system: { protocol: maelstrom, nodes: 2, config: { command: [%s, -B, -S, "%s"] } }
                workload: { service: %s }
                faults: [{ at: 1s, partition: { isolate: n0 }, for: 2s }]
                """
                    .formatted(PYTHON, NODES.resolve(script), workload)));

    assertThat(result.violations()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history()).hasSizeGreaterThan(10).allMatch(Operation::succeeded);
  }
}
