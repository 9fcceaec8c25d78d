package dev.faultline.spark.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.ScenarioFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workers receive scenarios as printed text, so that text must lose nothing. */
@Tag("system")
class PrintedScenariosTest {
  private final Protocols protocols = Protocols.installed();
  private final ScenarioLoader loader = new ScenarioLoader(protocols);
  private final ScenarioWriter writer = new ScenarioWriter(protocols);

  @Test
  void everyLibraryScenarioIsEqualAfterPrinting() {
    Path library = Path.of(System.getProperty("faultline.root"), "scenarios/library");

    assertThat(new ScenarioFinder(Optional.of(library)).files().values())
        .isNotEmpty()
        .allSatisfy(file -> {
          Scenario original = loader.load(file, List.of());
          Scenario received =
              loader.parse(writer.print(original, Optional.empty()), "scenario", List.of());
          assertThat(essence(received)).isEqualTo(essence(original));
        });
  }

  /** Leaves out which settings the file stated, which matters only for warnings. */
  private static Scenario essence(Scenario scenario) {
    return scenario.edited(draft -> draft.system = draft.system.withConfig(draft.system.config()));
  }
}
