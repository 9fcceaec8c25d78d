/**
 * What each process has for itself although the JDK has it once: threads, randomness, properties,
 * memory and the exit.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.runtime;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
