package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * A fact that only invariants see. It is not fingerprinted, is only traced if it violates an
 * invariant, and cannot trigger a fault, so a protocol can add one without changing stored runs.
 */
@API(status = API.Status.STABLE)
public interface SilentFact extends Fact {}
