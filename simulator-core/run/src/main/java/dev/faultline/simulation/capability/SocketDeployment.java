package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;

/**
 * A {@link Deployment} whose nodes have their own TCP and UDP sockets on a {@link
 * dev.faultline.node.SocketNetwork}. Scenarios can use the fault {@code reset}, and some messages
 * bypass the simulator's TCP.
 */
public interface SocketDeployment {}
