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
import java.util.TreeSet;

/**
 * The fingerprints that library scenarios must have: those of the latest release, those of newer
 * scenarios, and corrections, each of which says why it replaces a released one.
 */
public final class PinnedFingerprints {
  static final String FILE = "fingerprints.txt";

  private static final String HEADER =
      "# Scenarios that are new or have changed since the latest release. A changed one names the"
          + " wrong result that it corrects.";

  private final Path unreleasedFile;
  private final Map<String, Pin> released;
  private final Map<String, Pin> unreleased;

  record Pin(String fingerprint, String reason) {}

  PinnedFingerprints(Path releasedFile, Path unreleasedFile) {
    this.unreleasedFile = unreleasedFile;
    this.released = read(releasedFile);
    this.unreleased = read(unreleasedFile);
  }

  /** Those of the checkout. */
  public static PinnedFingerprints committed() {
    return new PinnedFingerprints(Release.LATEST.file(FILE), Release.UNRELEASED.resolve(FILE));
  }

  static Map<String, Pin> read(Path file) {
    Map<String, Pin> pins = new TreeMap<>();
    for (String line : Release.lines(file)) {
      String[] parts = line.split(" +", 3);
      pins.put(parts[0], new Pin(parts[1], parts.length > 2 ? parts[2].strip() : ""));
    }
    return pins;
  }

  /** The scenarios that have a fingerprint, such as {@code raft/calm}. */
  public synchronized Set<String> scenarios() {
    Set<String> scenarios = new TreeSet<>(released.keySet());
    scenarios.addAll(unreleased.keySet());
    return scenarios;
  }

  /** Fails unless the scenario has a pinned fingerprint, and it is this one. */
  public synchronized void check(String scenario, long fingerprint) {
    Pin pin = unreleased.getOrDefault(scenario, released.get(scenario));
    assertThat(pin)
        .withFailMessage(
            "%s must have a pinned fingerprint: run LibraryTest with -Dfaultline.compat.update=true"
                + " -Dfaultline.library.only=%s",
            scenario, scenario)
        .isNotNull();
    assertThat(text(fingerprint))
        .as("the fingerprint of %s; src-test/compat/README.md says when it may change", scenario)
        .isEqualTo(pin.fingerprint());
    if (released.containsKey(scenario) && unreleased.containsKey(scenario)) {
      assertThat(pin.reason()).as("the reason for %s in %s", scenario, unreleasedFile).isNotBlank();
    }
  }

  /** Pins this fingerprint. The reason is recorded only if a released fingerprint has changed. */
  public synchronized void update(String scenario, long fingerprint, String reason)
      throws IOException {
    String now = text(fingerprint);
    Pin original = released.get(scenario);
    Pin before = unreleased.getOrDefault(scenario, new Pin("", ""));
    if (original == null) {
      unreleased.put(scenario, new Pin(now, ""));
    } else if (now.equals(original.fingerprint())) {
      unreleased.remove(scenario);
    } else if (!now.equals(before.fingerprint()) || before.reason().isEmpty()) {
      // A second correction does not undo the first, so both reasons stay.
      String reasons =
          before.reason().contains(reason) ? before.reason() : before.reason() + " " + reason;
      unreleased.put(scenario, new Pin(now, reasons.strip()));
    }
    List<String> lines = new ArrayList<>(List.of(HEADER));
    unreleased.forEach(
        (name, pin) -> lines.add((name + " " + pin.fingerprint() + " " + pin.reason()).strip()));
    Files.write(unreleasedFile, lines);
  }

  private static String text(long fingerprint) {
    return HexFormat.of().toHexDigits(fingerprint);
  }
}
