package dev.faultline.protocols.primarybackup;

import dev.faultline.simulation.FlawedVariants;

/**
 * @deprecated Use {@link FlawTrackingPrimaryBackupRules}.
 */
@Deprecated
public final class ComparingRules extends FlawTrackingPrimaryBackupRules {
  public ComparingRules(FlawedVariants<PrimaryBackupRules> variants) {
    super(variants);
  }
}
