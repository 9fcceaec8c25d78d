package dev.faultline.execution;

/**
 * The fingerprint of a run at one point in time.
 *
 * @param time virtual nanoseconds; every event up to and including this moment has happened
 * @param events how many events there were
 * @param fingerprint the hash over all of them
 */
public record Checkpoint(long time, long events, long fingerprint) {}
