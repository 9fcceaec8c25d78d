/**
 * The operating system of one process: threads, timers and file descriptors. Only one thread runs
 * at a time and kernel code is never preempted, so it needs no locks.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.kernel;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
