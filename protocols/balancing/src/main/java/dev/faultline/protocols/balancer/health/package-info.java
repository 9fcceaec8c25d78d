/**
 * Which servers may get a request: health checks, outlier ejection, priority levels, localities.
 */
@NullMarked
package dev.faultline.protocols.balancer.health;

import org.jspecify.annotations.NullMarked;
