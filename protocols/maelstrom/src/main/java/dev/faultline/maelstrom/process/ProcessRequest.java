package dev.faultline.maelstrom.process;

import java.util.Optional;

/**
 * An event of a node: its start, a message, or the time that its process asked to be woken at.
 *
 * @param nanoTime the node's monotonic clock
 * @param wallClockNanos the node's wall clock, since 1970
 * @param seed decides the thread schedule and the random bytes of this event
 * @param line a line for standard input, without its line break
 */
public record ProcessRequest(
    long nanoTime, long wallClockNanos, long seed, Optional<String> line) {}
