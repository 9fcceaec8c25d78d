/** Finds what went wrong in a run although no check of its scenario was violated. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.problems;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
