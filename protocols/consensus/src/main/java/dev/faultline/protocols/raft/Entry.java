package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Command;
import org.apiguardian.api.API;

/**
 * A log entry. Its index is its position in the log, from 1.
 *
 * @param term the term of the leader that created it
 */
@API(status = API.Status.STABLE)
public record Entry(long term, Command command) {}
