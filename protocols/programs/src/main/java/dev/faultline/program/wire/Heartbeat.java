package dev.faultline.program.wire;

/** Says that a worker has finished one of the many events that a request makes it repeat. */
public record Heartbeat() {}
