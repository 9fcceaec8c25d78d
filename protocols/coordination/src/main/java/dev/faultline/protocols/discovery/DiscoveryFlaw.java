package dev.faultline.protocols.discovery;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The injectable bugs of the protocol {@code discovery}, by id. */
public enum DiscoveryFlaw implements KnownFlaw<CoordinationRules> {
  D20;

  @Override
  public CoordinationRules rules() {
    return new CoordinationRules() {
      @Override
      public boolean isFresh(long ageNanos, long timeToLiveNanos) {
        return true;
      }
    };
  }

  @Override
  public Flaw flaw() {
    return new Flaw(
        name(),
        "Clients cache endpoints forever, ignoring their time to live.",
        "known from practice; no one publication");
  }
}
