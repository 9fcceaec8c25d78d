package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Command;

/**
 * A log entry. Its index is its position in the log, from 1.
 *
 * @param term the term of the leader that created it
 */
public record Entry(long term, Command command) {}
