package dev.faultline.protocols.counter;

/** The result of every operation: the value of the counter after it. */
public record CounterValue(long value) {}
