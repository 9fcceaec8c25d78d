package dev.faultline.protocols.saga;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingSagaRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingSagaRules {
  public ComparingRules(FlawedVariants<SagaRules> variants) {
    super(variants);
  }
}
