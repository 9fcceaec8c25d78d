/** Starts the processes of nodes under {@code ptrace}, and detects those that hang. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.supervisor;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
