/**
 * Runs the processes of a native server one at a time, in virtual time, through a preloaded
 * library.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.lockstep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
