/** Published bugs of load balancers. Each overrides one rule of the correct implementation. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
