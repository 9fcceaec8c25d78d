package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The fingerprints that library scenarios must have: those of the release, unless a correction
 * replaces one and says why.
 */
public final class PinnedFingerprints {
  private static final String HEADER =
      "# Scenario, its fingerprint now, and the wrong result of the release that this corrects.";

  private final Path correctionsFile;
  private final Map<String, Pin> released;
  private final Map<String, Pin> corrections;

  private record Pin(String fingerprint, String reason) {}

  PinnedFingerprints(Path folder) {
    this.correctionsFile = folder.resolve("corrected-fingerprints.txt");
    this.released = read(folder.resolve("release-fingerprints.txt"));
    this.corrections = read(correctionsFile);
  }

  /** Those of the checkout. */
  public static PinnedFingerprints committed() {
    return new PinnedFingerprints(Release.FOLDER);
  }

  private static Map<String, Pin> read(Path file) {
    Map<String, Pin> pins = new TreeMap<>();
    for (String line : Release.lines(file)) {
      String[] parts = line.split(" +", 3);
      pins.put(parts[0], new Pin(parts[1], parts.length > 2 ? parts[2].strip() : ""));
    }
    return pins;
  }

  /** The scenarios of the release, such as {@code raft/calm}. */
  public Set<String> released() {
    return released.keySet();
  }

  /** Fails unless the scenario has its pinned fingerprint. One added since has none to keep. */
  public synchronized void check(String scenario, long fingerprint) {
    Pin correction = corrections.get(scenario);
    Pin pin = correction != null ? correction : released.get(scenario);
    if (pin != null) {
      assertThat(text(fingerprint))
          .as("the fingerprint of %s; src-test/compat/README.md says when it may change", scenario)
          .isEqualTo(pin.fingerprint());
    }
    if (correction != null) {
      assertThat(correction.reason())
          .as("the reason for %s in %s", scenario, correctionsFile)
          .isNotBlank();
    }
  }

  /** Pins this fingerprint. The reason is recorded only if the fingerprint has changed. */
  public synchronized void update(String scenario, long fingerprint, String reason)
      throws IOException {
    Pin original = released.get(scenario);
    if (original == null) {
      return;
    }
    String now = text(fingerprint);
    Pin before = corrections.getOrDefault(scenario, original);
    if (now.equals(before.fingerprint()) && !before.reason().isEmpty()) {
      return;
    }
    if (now.equals(original.fingerprint())) {
      corrections.remove(scenario);
    } else {
      // A second correction does not undo the first, so both reasons stay.
      String reasons =
          before.reason().contains(reason) ? before.reason() : before.reason() + " " + reason;
      corrections.put(scenario, new Pin(now, reasons.strip()));
    }
    List<String> lines = new ArrayList<>(List.of(HEADER));
    corrections.forEach(
        (name, pin) -> lines.add((name + " " + pin.fingerprint() + " " + pin.reason()).strip()));
    Files.write(correctionsFile, lines);
  }

  private static String text(long fingerprint) {
    return HexFormat.of().toHexDigits(fingerprint);
  }
}
