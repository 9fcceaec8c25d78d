package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.library.BuiltInModels;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangedProtocolsTest {
  @Test
  void aChangedFamilySelectsOnlyItsProtocols() {
    assertThat(ChangedProtocols.of("docs/systems,protocols/jobs"))
        .containsExactly("block-store", "mapreduce", "stream");
  }

  @Test
  void aChangedFamilySelectsItsDirectAndIndirectDependents() {
    assertThat(ChangedProtocols.of("protocols/consensus"))
        .contains("raft", "kafka", "stream")
        .doesNotContain("balancer", "link");
  }

  @Test
  void everyProtocolBelongsToAFamily() throws IOException {
    try (Stream<Path> modules = Files.list(Scenarios.ROOT.resolve("protocols"))) {
      assertThat(
              modules
                  .map(module -> "protocols/" + module.getFileName())
                  .filter(module -> !module.endsWith("kit"))
                  .flatMap(ChangedProtocols::providers))
          .containsOnlyOnceElementsOf(
              BuiltInModels.names().stream()
                  .map(name -> Scenarios.PROTOCOLS.require(name).getClass().getName())
                  .toList());
    }
  }

  @Test
  void sharedCodeAndAnUnknownChangeSelectTheSample() {
    assertThat(ChangedProtocols.of("simulator-core/engine")).isEqualTo(ChangedProtocols.SAMPLE);
    assertThat(ChangedProtocols.of("")).isEqualTo(ChangedProtocols.SAMPLE);
  }

  @Test
  void testCodeThatTheFamiliesDependOnSelectsNoProtocol() {
    assertThat(ChangedProtocols.of("protocols/testkit,scenarios/testkit")).isEmpty();
  }

  @Test
  void documentationSelectsNoProtocol() {
    assertThat(ChangedProtocols.of("README.md,docs/guides")).isEmpty();
  }
}
