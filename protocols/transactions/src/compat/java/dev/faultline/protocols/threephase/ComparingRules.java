package dev.faultline.protocols.threephase;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingThreePhaseRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingThreePhaseRules {
  public ComparingRules(FlawedVariants<ThreePhaseRules> variants) {
    super(variants);
  }
}
