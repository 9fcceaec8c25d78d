package dev.faultline.campaign.score;

/**
 * A flaw in one default campaign.
 *
 * @param hunt until it was caught; the seeds in which it makes no difference count as well
 * @param differing in how many of all seeds it makes a difference
 * @param tried how many of these were run
 * @param failed how many of those failed
 */
public record Encounter(Hunt hunt, int differing, int tried, int failed) {}
