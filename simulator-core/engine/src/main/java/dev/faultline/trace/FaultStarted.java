package dev.faultline.trace;

/** A fault of any kind began. The simulator reports it, on behalf of no node of the system. */
public record FaultStarted() implements SilentFact {}
