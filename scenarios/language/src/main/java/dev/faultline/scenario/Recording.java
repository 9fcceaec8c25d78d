package dev.faultline.scenario;

import dev.faultline.values.About;
import java.util.Optional;

/**
 * Replay metadata: marks a scenario that records a run. Its faults and operations are those that
 * occurred, and none are drawn. A replay by the same version has the same fingerprint.
 */
public record Recording(
    @About("The Faultline version that recorded the run.") String version,
    @About("The fingerprint of the run, 16 hexadecimal digits.") long fingerprint,
    @About(
            "True if the operations are not listed and a replay regenerates them from the workload; false if the original scenario listed them.")
        Optional<Boolean> generated) {
  /** Creates the metadata of a recording that lists its operations. */
  public Recording(String version, long fingerprint) {
    this(version, fingerprint, Optional.empty());
  }

  /** Returns a copy with another fingerprint. */
  public Recording withFingerprint(long other) {
    return new Recording(version, other, generated);
  }
}
