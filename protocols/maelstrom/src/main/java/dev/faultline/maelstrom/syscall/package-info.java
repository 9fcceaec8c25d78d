/** The handlers of the system calls that the supervisor traces. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.syscall;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
