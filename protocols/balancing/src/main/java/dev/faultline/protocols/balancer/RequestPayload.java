package dev.faultline.protocols.balancer;

/** The payload of a request in every attempt; {@code key} hashes its key or its client's name. */
public record RequestPayload(
    RequestId request, long workNanos, long key, Priority priority, Sizes sizes) {}
