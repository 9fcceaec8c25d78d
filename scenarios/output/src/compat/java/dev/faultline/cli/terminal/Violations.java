package dev.faultline.cli.terminal;

import dev.faultline.check.Violation;
import java.util.List;

/**
 * @deprecated Use {@link ViolationPrinter}.
 */
@Deprecated
public final class Violations extends ViolationPrinter {
  public Violations(Rows rows, List<Violation> violations) {
    super(rows, violations);
  }
}
