package dev.faultline.scenario;

/**
 * @deprecated Use {@link QuorumOnlyRecoveryValidator}.
 */
@Deprecated
public final class CoreRecovery extends QuorumOnlyRecoveryValidator {
  private CoreRecovery() {}
}
