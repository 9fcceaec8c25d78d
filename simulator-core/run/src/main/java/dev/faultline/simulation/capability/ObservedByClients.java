package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;

/**
 * A {@link Deployment} that is judged by what its clients see. A run of it without clients and
 * without any other check is undecided, although no node has failed.
 */
public interface ObservedByClients {}
