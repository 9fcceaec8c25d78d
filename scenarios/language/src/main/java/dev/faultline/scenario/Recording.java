package dev.faultline.scenario;

import dev.faultline.values.About;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The mark of a scenario that a run wrote down: its faults and operations are what happened, and
 * nothing else is drawn in their place. A replay by the same version has the same fingerprint.
 */
@API(status = API.Status.STABLE)
public record Recording(
    @About("The program that ran it.") String version,
    @About("The fingerprint of the run, 16 hexadecimal digits.") long fingerprint,
    @About(
            "True: its operations are not listed, and the workload draws the same ones again."
                + " False: the scenario listed them itself.")
        Optional<Boolean> generated) {
  /** For a run whose operations are listed. */
  public Recording(String version, long fingerprint) {
    this(version, fingerprint, Optional.empty());
  }

  /** The same mark for a run with another fingerprint. */
  public Recording withFingerprint(long other) {
    return new Recording(version, other, generated);
  }
}
