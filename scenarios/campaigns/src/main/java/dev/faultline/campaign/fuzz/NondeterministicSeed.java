package dev.faultline.campaign.fuzz;

import dev.faultline.execution.Verification;
import dev.faultline.scenario.Scenario;

/**
 * A seed that ran differently when it was repeated.
 *
 * @param message says in one sentence which runs differ
 * @param difference the outcome of comparing the seed with a second JVM event by event
 */
public record NondeterministicSeed(
    Scenario scenario, String message, Verification.Finding difference) {}
