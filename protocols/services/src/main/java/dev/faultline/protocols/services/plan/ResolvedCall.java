package dev.faultline.protocols.services.plan;

import java.util.Optional;

/**
 * A resolved call.
 *
 * @param edge an index of the caller's own edges
 * @param endpoint an index of the callee's endpoints
 * @param name {@code service/endpoint}
 */
public record ResolvedCall(
    int edge,
    int endpoint,
    String name,
    int times,
    double probability,
    boolean isOptional,
    Optional<ResolvedCall> fallback,
    long timeoutNanos) {}
