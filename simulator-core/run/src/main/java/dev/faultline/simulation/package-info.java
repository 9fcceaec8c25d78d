/** Wires a protocol, the simulated world, a workload, faults and checkers into one run. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
