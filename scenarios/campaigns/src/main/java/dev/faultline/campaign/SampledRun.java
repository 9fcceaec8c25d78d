package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;

/**
 * A run of a campaign that was sampled to be repeated in another JVM.
 *
 * @param scenario as it was run: concrete, with its seed
 * @param fingerprint the fingerprint that the run had within the campaign
 */
public record SampledRun(Scenario scenario, long fingerprint) {}
