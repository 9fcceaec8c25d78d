package dev.faultline.protocols.balancer.health;

/**
 * @deprecated Use {@link DeterministicSubsetting}.
 */
@Deprecated
public final class Subsets extends DeterministicSubsetting {
  private Subsets() {}
}
