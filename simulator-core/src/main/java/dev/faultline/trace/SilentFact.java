package dev.faultline.trace;

/**
 * A fact that only invariants see. It is in no fingerprint, in a trace only where it breaks a rule,
 * and no fault can wait for it, so a protocol can gain one without changing its stored runs.
 */
public interface SilentFact extends Fact {}
