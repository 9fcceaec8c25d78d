/** The checks of a search, as state machines over the facts that nodes report. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore.monitor;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
