/** The service {@code orders}: a shop's operations and results, independent of the protocol. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.orders;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
