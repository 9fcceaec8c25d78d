package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.CommitTimes;
import dev.faultline.trace.SilentFact;

/** A client sent a request for the first time. */
public record RequestStarted(Session session, long number)
    implements SilentFact, CommitTimes.Request {}
