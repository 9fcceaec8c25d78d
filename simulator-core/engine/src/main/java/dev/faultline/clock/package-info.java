/** Clocks of nodes: monotonic time that drifts, wall time that also jumps. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.clock;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
