/** The charts of a sweep. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.sweep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
