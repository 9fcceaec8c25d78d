/** One run, wired together: protocol, world, workload, faults, judges. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
