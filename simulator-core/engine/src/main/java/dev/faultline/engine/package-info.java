/** The event loop: virtual time, the queue, the order of events. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.engine;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
