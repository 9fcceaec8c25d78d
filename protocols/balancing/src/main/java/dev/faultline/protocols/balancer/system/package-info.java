/** Deploys load balancing as a protocol, with its fault budget, recovery bound and warnings. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
