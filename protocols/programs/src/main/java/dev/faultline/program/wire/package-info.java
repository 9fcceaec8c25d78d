/**
 * What the simulator and a worker JVM exchange: one request and one response for each event of a
 * node.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.wire;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
