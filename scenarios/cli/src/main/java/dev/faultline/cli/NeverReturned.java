package dev.faultline.cli;

import dev.faultline.campaign.Hang;
import dev.faultline.cli.fuzz.FailureText;

/** A command cannot go on, because code of the system never returned. */
final class NeverReturned extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Hang hang;

  NeverReturned(Hang hang) {
    super(FailureText.of(hang).strip());
    this.hang = hang;
  }

  /** What was being run, and where it was. */
  Hang hang() {
    return hang;
  }
}
