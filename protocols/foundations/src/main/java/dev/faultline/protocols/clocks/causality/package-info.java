/**
 * The happened-before relation of a run, derived from the simulator's deliveries, and the
 * invariants and figures that compare timestamps with it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.clocks.causality;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
