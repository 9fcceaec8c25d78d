/**
 * Explicit schedules: runs in which nothing happens except the listed steps. The exhaustive search
 * shares their clock and random generator, so that its counterexamples run unchanged in the engine.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.schedule;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
