package dev.faultline.protocols.raft;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingRaftRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingRaftRules {
  public ComparingRules(FlawedVariants<RaftRules> variants) {
    super(variants);
  }
}
