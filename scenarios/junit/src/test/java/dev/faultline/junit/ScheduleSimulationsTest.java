package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduleSimulationsTest {
  private Path file;

  @BeforeEach
  void writeScenario(@TempDir Path folder) throws IOException {
    file =
        Files.writeString(
            folder.resolve("vote.yaml"),
            """
            system: { protocol: raft }
            seed: 7
            checks: [raft/one-vote-per-term]
            schedule:
              - { fire: { timer: election timeout, node: n1 } }
              - { sync: n1 }
            """);
  }

  @Test
  void aScheduleRunsOnceWithItsOwnSeed() {
    List<TestResult> results = Simulations.of(file).findings().toList();

    assertThat(results).extracting(TestResult::title).containsExactly("seed 7");
    results.getFirst().raise();
  }

  @Test
  void anImpossibleStepFailsTheTest() {
    TestResult result =
        Simulations.of(file).with("schedule[1].sync=n2").findings().toList().getFirst();

    assertThatThrownBy(result::raise).hasMessageContaining("step 2 of the schedule is impossible");
  }

  @Test
  void generatorsRefuseASchedule() {
    assertThatThrownBy(() -> Simulations.of(file).swarm(true).tests())
        .hasMessageContaining("schedule fixes");
    assertThatThrownBy(() -> FaultlineArbitraries.of(file)).hasMessageContaining("schedule fixes");
  }
}
