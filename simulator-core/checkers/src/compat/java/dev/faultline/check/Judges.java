package dev.faultline.check;

import java.util.List;

/**
 * @deprecated Use {@link InvariantRunner}.
 */
@Deprecated
public final class Judges extends InvariantRunner {
  public Judges(List<Invariant> invariants) {
    super(invariants);
  }
}
