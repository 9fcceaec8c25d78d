/** The bugs that can be switched on in {@code services}, to show that its invariants catch them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
