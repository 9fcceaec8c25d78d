package dev.faultline.program.wire;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Everything that a process is started with.
 *
 * @param entryPoint the main class of a server, or the adapter of a client
 * @param classPath absolute paths
 * @param files the configured files by path, with one character for each byte
 * @param unavailable the calls that throw instead of ending the run
 * @param preemption the probability that a thread is preempted at a switch point
 * @param preemptionDelayNanos the longest time for which a preempted thread does not run
 * @param realServer the server that runs instead of a Java program, if any
 */
public record ProcessSpec(
    String host,
    List<String> servers,
    boolean isClient,
    String entryPoint,
    List<String> arguments,
    List<String> classPath,
    OwnPackages ownPackages,
    SortedMap<String, String> properties,
    SortedMap<String, String> environment,
    SortedMap<String, String> files,
    List<String> unavailable,
    MemoryLimits memory,
    double preemption,
    long preemptionDelayNanos,
    double partialReads,
    long writebackNanos,
    Optional<ServerSpec> realServer) {}
