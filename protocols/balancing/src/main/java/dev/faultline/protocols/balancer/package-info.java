/**
 * Load balancing: servers process requests, and a policy in a balancer or client picks the server
 * for each. {@code RetryingCaller} retries or hedges a request, {@code BalancerAttemptTransport}
 * sends each attempt, and {@code HostPicker} offers the policy the hosts that health and routing
 * allow.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
