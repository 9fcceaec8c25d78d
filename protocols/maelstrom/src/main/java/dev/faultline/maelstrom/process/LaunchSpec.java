package dev.faultline.maelstrom.process;

import dev.faultline.values.Share;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * How to start a node's program.
 *
 * @param command the program and its arguments; a program without a slash is looked up in the
 *     working directory, and then in {@code PATH}
 * @param directory the absolute working directory
 * @param environment the variables that are added to a fixed, minimal environment
 * @param processNumber differs between all nodes and incarnations of a run, and determines the
 *     process id; not negative
 * @param processors how many processors the program sees
 * @param preemption the share of writes to the standard streams and thread wake-ups after which the
 *     calling thread is descheduled
 * @param preemptionDelay the longest time for which it is descheduled
 */
public record LaunchSpec(
    List<String> command,
    Path directory,
    Map<String, String> environment,
    int processNumber,
    int processors,
    Share preemption,
    Duration preemptionDelay) {}
