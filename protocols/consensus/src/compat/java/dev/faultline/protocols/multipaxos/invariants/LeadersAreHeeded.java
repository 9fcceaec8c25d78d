package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link LeaderStickinessInvariant}.
 */
@Deprecated
public final class LeadersAreHeeded extends LeaderStickinessInvariant {
  public LeadersAreHeeded() {
    super();
  }
}
