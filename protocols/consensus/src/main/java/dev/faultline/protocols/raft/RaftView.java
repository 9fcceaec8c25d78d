package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The observable state of a server.
 *
 * @param leader the presumed leader of the current term
 * @param members the active configuration: the newest in its log, committed or not
 * @param durableIndex the last index that it knows to be on stable storage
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
