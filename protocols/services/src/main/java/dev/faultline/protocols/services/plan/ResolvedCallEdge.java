package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.services.config.CallEdgeSettings;

/**
 * The calls from one service, or the ingress, to another.
 *
 * @param index an index of the call graph's edges
 * @param callee an index of its services
 */
public record ResolvedCallEdge(
    int index, int callee, CallEdgeSettings settings, CallSettings calls, PolicyProvider policy) {}
