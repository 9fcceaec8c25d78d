/** The invariants that a load-balanced system must satisfy under any faults. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
