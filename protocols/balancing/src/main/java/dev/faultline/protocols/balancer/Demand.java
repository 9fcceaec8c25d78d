package dev.faultline.protocols.balancer;

/**
 * The payload of a request, which is the same on every hop and in every attempt.
 *
 * @param key a hash of the request's key, or of its client's name if it has no key
 */
public record Demand(RequestId request, long workNanos, long key, Priority priority, Sizes sizes) {}
