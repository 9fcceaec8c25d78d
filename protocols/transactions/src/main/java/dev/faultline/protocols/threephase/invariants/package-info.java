/** The invariants that are specific to three-phase commit. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
