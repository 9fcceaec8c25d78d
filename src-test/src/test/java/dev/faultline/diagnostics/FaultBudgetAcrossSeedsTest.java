package dev.faultline.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.execution.DiagnosticRelevance;
import dev.faultline.junit.Simulations;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One seed with losses is enough to report the fault budget, even if the next has none. */
@Tag("system")
class FaultBudgetAcrossSeedsTest {
  private static final String ID = CommonDiagnostics.BEYOND_BUDGET.id();
  private static final String YAML =
      """
      duration: 3s
      system: { protocol: raft, nodes: 1 }
      workload: { clients: 1, rate: 20/s, timeout: 500ms }
      faults: [{ every: 2s, from: 1s, for: 1ms..1s, pause: { target: n1 } }]
      checks: [linearizable]
      recovery: false
      """;

  @TempDir private Path folder;
  private Path scenario;
  private long harmedSeed;

  @BeforeEach
  void findAHarmedSeedBeforeAnUnharmedOne() throws IOException {
    scenario = Files.writeString(folder.resolve("case.yaml"), YAML);
    harmedSeed =
        LongStream.range(1, 50)
            .filter(seed -> isHarmed(seed) && !isHarmed(seed + 1))
            .findFirst()
            .orElseThrow();
  }

  private static boolean isHarmed(long seed) {
    var availability = Scenarios.runPassing(Scenarios.parse(YAML, "seed=" + seed)).availability();
    return DiagnosticRelevance.hasNotableLosses(availability.succeeded(), availability.due());
  }

  @Test
  void aSweepReportsIt() {
    String seeds = harmedSeed + ".." + (harmedSeed + 1);

    Done done =
        InProcess.run("sweep", scenario.toString(), "--seeds", seeds, "--out", folder.toString());

    assertThat(done.exit()).as(done.output()).isZero();
    assertThat(done.output()).containsOnlyOnce(ID);
  }

  @Test
  void aJUnitTestLogsIt() throws Throwable {
    List<String> logged = new CopyOnWriteArrayList<>();
    long thread = Thread.currentThread().threadId();
    Logger logger = Logger.getLogger("dev.faultline");
    Handler handler =
        new StreamHandler() {
          @Override
          public void publish(LogRecord entry) {
            // Concurrent tests share the logger.
            if (entry.getLongThreadID() == thread) {
              logged.add(entry.getMessage());
            }
          }
        };
    logger.addHandler(handler);
    try {
      for (DynamicTest test : Simulations.of(scenario).from(harmedSeed).seeds(2).tests().toList()) {
        test.getExecutable().execute();
      }
    } finally {
      logger.removeHandler(handler);
    }

    assertThat(String.join("\n", logged)).contains(ID);
  }
}
