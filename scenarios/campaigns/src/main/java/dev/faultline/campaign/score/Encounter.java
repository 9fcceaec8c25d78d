package dev.faultline.campaign.score;

/**
 * The result of one default campaign for one flaw.
 *
 * @param hunt the search up to the first failure; it also counts seeds that the flaw does not
 *     affect
 * @param differing the number of seeds whose run the flaw changes
 * @param tried how many of these were run
 * @param failed how many of those failed
 */
public record Encounter(Hunt hunt, int differing, int tried, int failed) {}
