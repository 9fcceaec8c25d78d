package dev.faultline.protocols.counter;

/** The answer to every operation: the value of its counter afterwards. */
public record CounterValue(long value) {}
