/** The invariants that are specific to two-phase commit. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
