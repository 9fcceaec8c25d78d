package dev.faultline.protocols.replicated;

/**
 * @deprecated Use {@link ElectionUpgradeValidator}.
 */
@Deprecated
public final class ElectionUpgrade extends ElectionUpgradeValidator {
  private ElectionUpgrade() {}
}
