package dev.faultline.protocols.twophase;

/**
 * @deprecated Use {@link TwoPhaseClientCodec}.
 */
@Deprecated
public final class TwoPhaseWire extends TwoPhaseClientCodec {}
