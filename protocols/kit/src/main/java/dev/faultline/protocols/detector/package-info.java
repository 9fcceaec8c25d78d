/** Who is down: heartbeats, and a time limit that is fixed or learnt from their arrivals. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.detector;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
