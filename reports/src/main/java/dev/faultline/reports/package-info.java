/** Draws charts of runs, comparisons and sweeps. Reads results and never runs a simulation. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
