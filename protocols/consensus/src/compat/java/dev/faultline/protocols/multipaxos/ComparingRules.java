package dev.faultline.protocols.multipaxos;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingMultiPaxosRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingMultiPaxosRules {
  public ComparingRules(FlawedVariants<MultiPaxosRules> variants) {
    super(variants);
  }
}
