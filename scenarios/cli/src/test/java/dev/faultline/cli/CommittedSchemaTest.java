package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * This module sees all protocols. Write the schema anew with {@code -Dgolden.update=true} and read
 * the change.
 */
class CommittedSchemaTest {

  private static final Path COMMITTED = Path.of("../scenario.schema.json");

  @Test
  void isUpToDate() throws IOException {
    String generated = ScenarioSchema.generate(Protocols.installed());
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(COMMITTED, generated);
    }

    assertThat(COMMITTED).content().isEqualTo(generated);
  }
}
