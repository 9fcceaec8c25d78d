/** Converts the beginning of a run into a schedule, from whose end a search continues. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore.prefix;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
