package dev.faultline.simulation;

import dev.faultline.values.NodeId;

/**
 * An in-flight message.
 *
 * @param arrives virtual nanoseconds
 * @param number orders messages that arrive at the same time, by when they were sent
 * @param sent the message number shown in traces; a duplicate has the number of its original
 * @param event the number of the event that sent it; 0 when it was sent between events
 */
public record InFlightMessage(
    NodeId from, NodeId to, Object message, long arrives, long number, long sent, long event) {}
