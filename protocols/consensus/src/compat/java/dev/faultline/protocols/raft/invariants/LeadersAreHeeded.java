package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link LeaderStickinessInvariant}.
 */
@Deprecated
public final class LeadersAreHeeded extends LeaderStickinessInvariant {}
