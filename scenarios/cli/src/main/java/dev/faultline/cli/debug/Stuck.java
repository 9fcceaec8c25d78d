package dev.faultline.cli.debug;

import dev.faultline.campaign.Hang;
import dev.faultline.cli.fuzz.FailureText;

/** Code of the system never returned, so that the run can go no further. */
public final class Stuck extends Mistake {
  private static final long serialVersionUID = 1;

  private final transient Hang hang;

  Stuck(Hang hang) {
    super(FailureText.message(hang));
    this.hang = hang;
  }

  /** Where it was. */
  public Hang hang() {
    return hang;
  }
}
