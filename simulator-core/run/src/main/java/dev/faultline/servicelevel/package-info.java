/**
 * Judges the operations of a run as good, slow or lost, and finds its outages and dips. {@code
 * docs/reference/figures.md} has the definitions. Times are virtual nanoseconds.
 *
 * <p>A run only appends to an {@link dev.faultline.servicelevel.OperationLog}. Everything else is
 * computed when {@link dev.faultline.servicelevel.ServiceLevels} is asked for it, so that campaigns
 * pay neither for the analysis nor for its baseline run.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.servicelevel;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
