package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Hang;
import dev.faultline.check.Violation;
import java.nio.file.Path;

/** A scenario of the regression corpus that still fails. */
public sealed interface RegressionFailure {
  Path file();

  String check();

  /** The scenario violates a check. */
  record Violated(Path file, Violation violation) implements RegressionFailure {
    @Override
    public String check() {
      return violation.check();
    }
  }

  /** Code of the system never returns. */
  record Hung(Path file, Hang hang) implements RegressionFailure {
    @Override
    public String check() {
      return "hang";
    }
  }
}
