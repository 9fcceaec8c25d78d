/** Published bugs of load balancers, each a rule broken. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
