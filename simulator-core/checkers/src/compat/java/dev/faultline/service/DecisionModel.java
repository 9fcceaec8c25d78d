package dev.faultline.service;

/**
 * @deprecated Use {@link SingleDecreeConsensusModel}.
 */
@Deprecated
public final class DecisionModel extends SingleDecreeConsensusModel {}
