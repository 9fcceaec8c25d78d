package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * A server at one moment.
 *
 * @param promised the highest ballot that it promised
 * @param leader whom it believes to lead
 * @param lastSlot the last in which it accepted something
 * @param chosen up to here it knows what was chosen, and has executed it
 * @param members who decides on the slot after that
 */
public record MultiPaxosView(
    Role role,
    Ballot promised,
    Optional<NodeId> leader,
    long lastSlot,
    long chosen,
    Configuration members) {}
