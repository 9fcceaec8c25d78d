package dev.faultline.debugger;

import dev.faultline.campaign.Hang;
import dev.faultline.output.fuzz.FuzzFailureFormatter;

/** Thrown when code of the system under test hangs, so that the run cannot continue. */
public final class HungRunException extends CommandException {
  private static final long serialVersionUID = 1;

  private final transient Hang hang;

  HungRunException(Hang hang) {
    super(FuzzFailureFormatter.message(hang));
    this.hang = hang;
  }

  public Hang hang() {
    return hang;
  }
}
