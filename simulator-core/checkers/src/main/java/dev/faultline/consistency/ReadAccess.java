package dev.faultline.consistency;

/**
 * A read of a register or a set, or a {@link Access.Mismatch}.
 *
 * @param candidates the ways in which the value can have been written
 */
record ReadAccess(
    int id, HistoryEvent event, KeyHistory key, Access access, CandidateWrites candidates) {}
