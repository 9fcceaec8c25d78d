/**
 * Rewrites the bytecode of the JDK and of guests. Workers run without bytecode verification, so
 * stack map frames are dropped instead of recomputed.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.rewrite;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
