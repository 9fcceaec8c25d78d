package dev.faultline.network;

import dev.faultline.values.NodeId;

/**
 * The sender and receiver of a message when one of them is an additional {@linkplain NodeId#session
 * session} of a client. Only node programs see session addresses; links, faults and traces use the
 * ids of machines.
 *
 * @param machine the sender's machine
 */
public record Addresses(NodeId machine, NodeId sender, NodeId receiver) {}
