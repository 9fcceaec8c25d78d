package dev.faultline.program.wire;

/** The sizes of the heap and of direct memory that a process sees. */
public record MemoryLimits(long heapBytes, long directBytes) {}
