package dev.faultline.protocols.twophase;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingTwoPhaseRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingTwoPhaseRules {
  public ComparingRules(FlawedVariants<TwoPhaseRules> variants) {
    super(variants);
  }
}
