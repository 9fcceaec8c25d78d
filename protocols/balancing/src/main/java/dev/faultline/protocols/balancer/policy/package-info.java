/** The interfaces for load balancing policies, and the built-in policies. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
