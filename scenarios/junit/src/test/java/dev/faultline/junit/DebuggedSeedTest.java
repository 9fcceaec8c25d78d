package dev.faultline.junit;

import static dev.faultline.junit.DirectedTestTest.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets system properties")
class DebuggedSeedTest {
  @RegisterExtension private final FailureFolder failures = new FailureFolder();
  private final LateCopies protocol = new LateCopies();
  private final DirectedTest copies = DirectedTest.of(protocol).with("system.nodes=2");

  @Test
  void aDebuggedSeedRunsOnceOnTheTestsThreadWhichNamesNodeAndTime() {
    System.setProperty("faultline.seed", "7");
    String ownName = Thread.currentThread().getName();

    String message = failureOf(copies, DirectedTestTest::staleRead);

    assertThat(message).startsWith("VIOLATION").contains("seed 7");
    assertThat(protocol.writeThreads()).singleElement().asString().matches("n1 at 0\\.\\d+ s");
    assertThat(Thread.currentThread().getName()).isEqualTo(ownName);
  }

  @Test
  void anOlderFailureRunsFurtherSeedsUnlessOneIsDebugged() throws IOException {
    String older =
        """
        semantics: 7
        seed: 7
        duration: 10ms
        system: { protocol: %s }
        found: { check: linearizable, version: 1.0.0, witness: [a stale read] }
        """;
    Path file = failures.path().resolve("older.yaml");
    Files.writeString(file, older.formatted(protocol.name()));
    Simulations regression = Simulations.of(protocol, file).seeds(1);

    assertThat(regression.findings()).map(TestResult::title).containsExactly("21 seeds from 7");

    System.setProperty("faultline.seed", "9");
    Simulations failing =
        regression.with("workload.rate=1000/s", "checks=[{ latency: { max: '< 1us' } }]");
    assertThat(failing.findings())
        .map(TestResult::title)
        .containsExactly("seed 9", "seed 9, 1 failed");
  }

  @Test
  void theRunsThatExplainAFailureAreNamedAsReplays() {
    failureOf(copies, DirectedTestTest::staleRead);

    assertThat(protocol.writeThreads().get(0)).startsWith("n1 at ");
    assertThat(protocol.writeThreads().get(1)).isEqualTo("replay of seed 1");
  }

  @Test
  void aDrawnSeedThatFailedIsDebuggedWithoutDrawingItAgain() {
    Simulations drawn =
        Simulations.of(protocol)
            .with("workload.mix={ read: 50%, write: 50% }")
            .from(2)
            .stopAfter(1);
    TestResult failed = drawn.findings().toList().getFirst();
    System.setProperty("faultline.seed", failed.title().substring("seed ".length()));
    protocol.writeThreads().clear();

    TestResult debugged = drawn.findings().toList().getFirst();

    assertThat(debugged.problem().orElseThrow().lines().findFirst())
        .isEqualTo(failed.problem().orElseThrow().lines().findFirst());
    assertThat(protocol.writeThreads()).isNotEmpty().allMatch(name -> name.matches("n\\d+ at .*"));
  }
}
