package dev.faultline.protocols.balancer;

/**
 * What a request asks, the same on each hop and in each attempt.
 *
 * @param key a hash of its key, or else of its client's name
 */
public record Demand(RequestId request, long workNanos, long key, Priority priority, Sizes sizes) {}
