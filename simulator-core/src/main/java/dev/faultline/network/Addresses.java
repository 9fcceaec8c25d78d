package dev.faultline.network;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * The ends of a message that comes from or goes to an additional {@linkplain NodeId#session
 * session} of a client. Only programs see them; links, faults and traces go by machines.
 *
 * @param machine the sender's machine
 */
@API(status = API.Status.STABLE)
public record Addresses(NodeId machine, NodeId sender, NodeId receiver) {}
