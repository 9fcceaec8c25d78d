package dev.faultline.protocols.paxos;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingPaxosRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingPaxosRules {
  public ComparingRules(FlawedVariants<PaxosRules> variants) {
    super(variants);
  }
}
