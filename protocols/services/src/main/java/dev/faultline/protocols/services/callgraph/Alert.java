package dev.faultline.protocols.services.callgraph;

/**
 * A period in which an alert fired. Times are virtual nanoseconds.
 *
 * @param pages whether it pages someone, as opposed to filing a ticket
 * @param to at the latest, the end of the fault phase
 * @param lagNanos how long after the end of an incident the alert can still start to fire for it
 */
public record Alert(String name, boolean pages, long from, long to, long lagNanos) {}
