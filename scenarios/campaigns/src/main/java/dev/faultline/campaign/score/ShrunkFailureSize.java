package dev.faultline.campaign.score;

/**
 * The size of a shrunk failure.
 *
 * @param steps the number of required steps in the minimal scenario
 * @param wallNanos how long shrinking took
 */
public record ShrunkFailureSize(int steps, long wallNanos) {}
