/**
 * Bulk transfers and computations as continuous flows, which cost one event whatever their size.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.flow;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
