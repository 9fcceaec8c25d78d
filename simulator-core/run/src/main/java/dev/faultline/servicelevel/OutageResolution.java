package dev.faultline.servicelevel;

/**
 * The longest outage that a run may have had without showing it: the longest time between two
 * successes that is not reported as an outage, and at least the latency objective.
 *
 * @param total for an outage of all operations
 * @param partial for an outage of any subject
 */
public record OutageResolution(long total, long partial) {}
