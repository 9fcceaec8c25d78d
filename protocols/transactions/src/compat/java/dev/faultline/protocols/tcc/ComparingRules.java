package dev.faultline.protocols.tcc;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingTccRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingTccRules {
  public ComparingRules(FlawedVariants<TccRules> variants) {
    super(variants);
  }
}
