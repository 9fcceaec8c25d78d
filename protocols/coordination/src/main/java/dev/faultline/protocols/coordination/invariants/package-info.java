/** The invariants of the coordination service and its recipes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
