package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import org.junit.jupiter.api.Test;

class LibraryListingTest {
  @Test
  void theListOfScenariosFitsOneScreen() {
    assertThat(InProcess.runConcise("list", "scenarios").output().lines())
        .hasSizeLessThanOrEqualTo(40)
        .allMatch(line -> line.length() <= 96)
        .anyMatch(line -> line.matches("  raft +\\d+  raft/minority-partition"));
  }
}
