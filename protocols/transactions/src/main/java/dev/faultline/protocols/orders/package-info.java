/** The service {@code orders}: what customers ask of a shop, whichever way its servers agree. */
@NullMarked
package dev.faultline.protocols.orders;

import org.jspecify.annotations.NullMarked;
