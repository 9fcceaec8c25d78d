/** Notices programs that reach out of the simulation: to real clocks, chance and threads. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.outside;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
