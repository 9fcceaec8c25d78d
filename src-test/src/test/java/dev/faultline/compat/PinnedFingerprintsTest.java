package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compat.PinnedFingerprints.Pin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedFingerprintsTest {
  @TempDir private Path folder;

  @BeforeEach
  void pinOneScenario() throws IOException {
    Files.writeString(folder.resolve("released.txt"), "raft/calm 0000000000000001\n");
    Files.writeString(folder.resolve("unreleased.txt"), "");
  }

  private PinnedFingerprints pins() {
    return new PinnedFingerprints(folder.resolve("released.txt"), folder.resolve("unreleased.txt"));
  }

  @Test
  void aChangedFingerprintFails() {
    pins().check("raft/calm", 1);
    assertThatThrownBy(() -> pins().check("raft/calm", 2)).hasMessageContaining("raft/calm");
  }

  @Test
  void aNewScenarioFailsUntilItIsPinnedAndNeedsNoReason() throws IOException {
    assertThatThrownBy(() -> pins().check("raft/new", 5))
        .hasMessageContaining("raft/new must have a pinned fingerprint");

    pins().update("raft/new", 5, "");
    pins().check("raft/new", 5);
    assertThat(pins().scenarios()).containsExactly("raft/calm", "raft/new");
    assertThatThrownBy(() -> pins().check("raft/new", 6)).hasMessageContaining("fingerprint");
  }

  @Test
  void eachReleaseKeepsTheScenariosOfThePreviousOneAndExplainsChangedFingerprints() {
    Map<String, Pin> before = Map.of();
    for (Release release : Release.ALL) {
      Map<String, Pin> pins = PinnedFingerprints.read(release.file(PinnedFingerprints.FILE));
      assertThat(pins.keySet()).containsAll(before.keySet());
      before.forEach((scenario, old) ->
          assertThat(pins.get(scenario))
              .as("%s in %s", scenario, release)
              .matches(
                  pin -> pin.fingerprint().equals(old.fingerprint()) || !pin.reason().isEmpty(),
                  "is unchanged or has a reason"));
      before = pins;
    }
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
    Path corrections = folder.resolve("unreleased.txt");
    pins().update("raft/calm", 2, "First.");
    pins().update("raft/calm", 2, "Unrelated.");
    pins().update("raft/calm", 3, "Second.");
    assertThat(Release.lines(corrections))
        .containsExactly("raft/calm 0000000000000003 First. Second.");

    pins().update("raft/calm", 1, "");
    assertThat(Release.lines(corrections)).isEmpty();
  }
}
