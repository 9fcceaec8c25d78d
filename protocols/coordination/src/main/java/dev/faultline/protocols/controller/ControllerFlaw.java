package dev.faultline.protocols.controller;

import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;

/** The bugs that can be switched on, by their ids. The one rule of workers is their fence. */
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
        "Workers obey whoever gives orders, whatever its epoch.",
        "known from practice; no one publication");
  }
}
