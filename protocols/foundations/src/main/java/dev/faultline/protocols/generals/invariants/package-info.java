/** The checks of the protocol {@code generals}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.generals.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
