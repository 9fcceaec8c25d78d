package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link FollowerCatchUpInvariant}.
 */
@Deprecated
public final class NobodyIsLeft extends FollowerCatchUpInvariant {}
