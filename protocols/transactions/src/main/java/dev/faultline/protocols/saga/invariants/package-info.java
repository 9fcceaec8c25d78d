/** The invariants that are specific to orchestrated sagas. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.saga.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
