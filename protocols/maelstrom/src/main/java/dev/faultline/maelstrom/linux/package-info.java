/** Linux on x86-64 as a tracer sees it: system calls, {@code ptrace}, seccomp and {@code /proc}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.linux;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
