/** Bugs of counters that can be switched on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
