package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The observable state of a server.
 *
 * @param promised the highest ballot that it promised
 * @param leader the presumed leader
 * @param lastSlot the last slot in which it accepted a value
 * @param chosen the last slot that it knows to be chosen and has executed
 * @param members the configuration of the slot after {@code chosen}
 */
public record MultiPaxosView(
    Role role,
    Ballot promised,
    Optional<NodeId> leader,
    long lastSlot,
    long chosen,
    Configuration members) {}
