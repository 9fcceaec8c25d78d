/**
 * The protocol {@code maelstrom}: its settings, the nodes that forward events to processes, and the
 * clients.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
