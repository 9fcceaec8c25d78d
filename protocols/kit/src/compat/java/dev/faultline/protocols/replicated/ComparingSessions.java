package dev.faultline.protocols.replicated;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingSessionRules}.
 */
@Deprecated
public final class ComparingSessions extends FlawTrackingSessionRules {
  public ComparingSessions(FlawedVariants<SessionRules> variants) {
    super(variants);
  }
}
