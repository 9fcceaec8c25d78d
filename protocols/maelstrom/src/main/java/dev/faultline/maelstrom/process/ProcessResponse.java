package dev.faultline.maelstrom.process;

import java.util.List;
import java.util.OptionalLong;

/**
 * What a process did in one event.
 *
 * @param wakeAt when it next needs a request without a line, on the node's monotonic clock
 */
public record ProcessResponse(List<ProcessOutput> outputs, OptionalLong wakeAt) {}
