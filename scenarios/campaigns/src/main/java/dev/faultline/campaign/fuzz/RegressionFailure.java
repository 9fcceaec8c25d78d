package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Hang;
import dev.faultline.check.Violation;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A scenario of the regression corpus that still fails. */
public sealed interface RegressionFailure {
  Path file();

  String check();

  /** Returns the seed that failed, if running the file alone may not try that seed. */
  OptionalLong seed();

  /** The scenario violates a check. */
  record Violated(Path file, Violation violation, OptionalLong seed) implements RegressionFailure {
    @Override
    public String check() {
      return violation.check();
    }
  }

  /** Code of the system never returns. */
  record Hung(Path file, Hang hang, OptionalLong seed) implements RegressionFailure {
    @Override
    public String check() {
      return "hang";
    }
  }
}
