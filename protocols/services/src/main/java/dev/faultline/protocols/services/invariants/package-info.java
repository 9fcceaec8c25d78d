/** The invariants of {@code services}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
