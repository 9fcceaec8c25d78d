package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedFingerprintsTest {
  @TempDir private Path folder;

  @BeforeEach
  void pinOneScenario() throws IOException {
    Files.writeString(folder.resolve("release-fingerprints.txt"), "raft/calm 0000000000000001\n");
    Files.writeString(folder.resolve("corrected-fingerprints.txt"), "");
  }

  private PinnedFingerprints pins() {
    return new PinnedFingerprints(folder);
  }

  @Test
  void aChangedFingerprintFails() {
    pins().check("raft/calm", 1);
    assertThatThrownBy(() -> pins().check("raft/calm", 2)).hasMessageContaining("raft/calm");
  }

  @Test
  void aCorrectionNeedsAReason() throws IOException {
    pins().update("raft/calm", 2, "");
    assertThatThrownBy(() -> pins().check("raft/calm", 2)).hasMessageContaining("reason");

    pins().update("raft/calm", 2, "Timers were in phase.");
    pins().check("raft/calm", 2);
    assertThatThrownBy(() -> pins().check("raft/calm", 1)).hasMessageContaining("fingerprint");
  }

  @Test
  void reasonsAccumulateUntilTheFingerprintOfTheReleaseIsBack() throws IOException {
    Path corrections = folder.resolve("corrected-fingerprints.txt");
    pins().update("raft/calm", 2, "First.");
    pins().update("raft/calm", 2, "Unrelated.");
    pins().update("raft/calm", 3, "Second.");
    assertThat(Release.lines(corrections))
        .containsExactly("raft/calm 0000000000000003 First. Second.");

    pins().update("raft/calm", 1, "");
    assertThat(Release.lines(corrections)).isEmpty();
  }
}
