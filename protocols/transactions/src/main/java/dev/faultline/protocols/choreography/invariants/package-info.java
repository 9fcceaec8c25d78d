/** The invariants that are specific to choreographed sagas. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
