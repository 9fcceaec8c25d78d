package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A campaign finds the fault that starts a cascading failure in a fragile architecture. */
@Tag("system")
class CascadeTest {
  private static final String SCENARIO = "services/liveness-probe-cascade";

  @Test
  void oneFaultIsLeftAndTheProbeIsToBlame(@TempDir Path out) throws IOException {
    Done fuzz =
        InProcess.run(
            "fuzz",
            SCENARIO,
            "--seeds=10",
            "--stop-after=1",
            "--jobs=1",
            "--no-canary",
            "--shrink-runs=15",
            "--out=" + out);

    assertThat(fuzz.exit()).as(fuzz.output()).isEqualTo(1);
    assertThat(fuzz.output()).contains("goodput did not come back");

    Path file = minimal(out);
    ScenarioLoader loader = new ScenarioLoader(Protocols.installed());
    Scenario shrunk = loader.load(file, List.of());
    Path library = Path.of(System.getProperty("faultline.root", ".."), "scenarios/library");
    Scenario written = loader.load(library.resolve(SCENARIO + ".yaml"), List.of());

    assertThat(file).content().contains("the system and its load stay");
    assertThat(shrunk.faults()).hasSize(1);
    assertThat(shrunk.system()).isEqualTo(written.system());
    assertThat(shrunk.workload()).isEqualTo(written.workload());

    Done repaired =
        InProcess.run(
            "run",
            file.toString(),
            "--set=system.config.services.api.livenessProbe={ initialDelaySeconds: 40, periodSeconds: 5 }",
            "--no-files");

    assertThat(repaired.exit()).as(repaired.output()).isZero();
  }

  private static Path minimal(Path out) throws IOException {
    try (Stream<Path> files = Files.walk(out)) {
      return files.filter(file -> file.endsWith("minimal.yaml")).findFirst().orElseThrow();
    }
  }
}
