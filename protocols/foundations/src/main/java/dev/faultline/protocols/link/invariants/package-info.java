/** The checks of a reliable link. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.link.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
