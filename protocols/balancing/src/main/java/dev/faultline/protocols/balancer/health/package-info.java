/**
 * Which servers may get a request: health checks, outlier ejection, priority levels, localities.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.health;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
