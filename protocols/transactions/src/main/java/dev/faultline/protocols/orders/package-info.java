/** The service {@code orders}: what customers ask of a shop, whichever way its servers agree. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.orders;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
