package dev.faultline.protocols.controller;

import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The injectable bugs of the protocol {@code controller}, which replace the fencing check. */
public enum ControllerFlaw implements KnownFlaw<Fence> {
  F20;

  @Override
  public Fence rules() {
    return Fence.NONE;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(
        name(),
        "Workers accept commands from any controller, whatever its epoch.",
        "known from practice; no one publication");
  }
}
