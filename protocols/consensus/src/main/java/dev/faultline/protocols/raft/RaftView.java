package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * A server at one moment.
 *
 * @param leader whom it believes to lead the current term
 * @param members in force: the newest configuration in its log, committed or not
 * @param durableIndex how far it knows its log to be on stable storage
 */
public record RaftView(
    Role role,
    long term,
    Optional<NodeId> votedFor,
    Optional<NodeId> leader,
    Configuration members,
    long lastIndex,
    long lastTerm,
    long durableIndex,
    long commitIndex) {}
