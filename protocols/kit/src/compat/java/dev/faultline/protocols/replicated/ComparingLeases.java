package dev.faultline.protocols.replicated;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingLeaseRules}.
 */
@Deprecated
public final class ComparingLeases extends FlawTrackingLeaseRules {
  public ComparingLeases(FlawedVariants<LeaseRules> variants) {
    super(variants);
  }
}
