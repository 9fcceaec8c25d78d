/** Which hosts are eligible: health checks, outlier ejection, priority levels and locality. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.health;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
