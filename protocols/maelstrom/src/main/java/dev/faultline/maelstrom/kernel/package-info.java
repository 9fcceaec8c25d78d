/**
 * The simulated kernel of one node: its clock, threads, timers and standard streams, and the
 * scheduler that runs one thread at a time.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.kernel;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
