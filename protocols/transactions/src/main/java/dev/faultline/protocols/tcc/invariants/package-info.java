/** The invariants that are specific to try-confirm-cancel. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.tcc.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
