package dev.faultline.consistency;

/**
 * A read of a register or a set, or a {@link Access.Mismatch}.
 *
 * @param candidates the ways in which the value can have been written
 */
record Query(int id, Event event, KeyHistory key, Access access, Candidates candidates) {}
