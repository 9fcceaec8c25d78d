/** Flaws of counters that a scenario can enable. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
