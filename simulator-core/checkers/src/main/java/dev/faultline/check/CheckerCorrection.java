package dev.faultline.check;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the checkers. */
enum CheckerCorrection implements Correction {
  ROOT_CAUSE_INVARIANTS_ARE_ON(Semantics.V4, "Root-cause invariants are checked by default.");

  private final Semantics since;
  private final String description;

  CheckerCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
