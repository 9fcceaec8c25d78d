package dev.faultline.campaign.score;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of one campaign with default settings that searched for one flaw.
 *
 * @param hunt the search up to the first failure; its seed count includes seeds that the flaw does
 *     not affect
 * @param differing the number of seeds whose run the flaw changes
 * @param tried how many of the changed seeds were run with the flaw
 * @param failed how many of these runs failed
 * @param cpuNanos the CPU time to generate and run all seeds up to the first failure; empty if no
 *     seed failed
 * @param byHistory the search without the protocol's invariants, if the plan has one
 */
public record DefaultCampaignResult(
    FlawSearchResult hunt,
    int differing,
    int tried,
    int failed,
    OptionalLong cpuNanos,
    Optional<FlawSearchResult> byHistory) {}
