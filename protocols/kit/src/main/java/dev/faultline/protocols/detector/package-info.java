/** Heartbeat failure detectors, with a fixed or an adaptive timeout. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.detector;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
