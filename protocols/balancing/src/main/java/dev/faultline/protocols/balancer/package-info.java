/**
 * Load balancing: servers work on requests, and a policy picks the server for each, in a balancer
 * or in the client itself. A {@code Caller} sees a request through its attempts, a {@code
 * Dispatcher} sends each, and a {@code Picker} offers the policy the hosts that health and routing
 * allow.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
