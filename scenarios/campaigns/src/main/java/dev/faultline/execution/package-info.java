/** Runs single scenarios: with observers, with recording, or repeated in a second JVM. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.execution;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
