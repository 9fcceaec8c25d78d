package dev.faultline.protocols.threephase;

/**
 * @deprecated Use {@link ThreePhaseClientCodec}.
 */
@Deprecated
public final class ThreePhaseWire extends ThreePhaseClientCodec {}
