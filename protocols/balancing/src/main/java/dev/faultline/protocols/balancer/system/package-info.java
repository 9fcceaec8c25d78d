/** Load balancing under its name, with its fault budget and its recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
