package dev.faultline.network;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * The addresses of a message from or to an additional {@linkplain NodeId#session session} of a
 * client. Only programs see them; links, faults and traces use the ids of machines.
 *
 * @param machine the sender's machine
 */
@API(status = API.Status.STABLE)
public record Addresses(NodeId machine, NodeId sender, NodeId receiver) {}
