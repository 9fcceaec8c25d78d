package dev.faultline.protocols.quorum;

/**
 * @deprecated Use {@link ObservedQuorums}.
 */
@Deprecated
public final class TakenQuorums<P, A> extends ObservedQuorums<P, A> {}
