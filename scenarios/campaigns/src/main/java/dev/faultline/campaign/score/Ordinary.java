package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;

/**
 * The base scenario of the default campaign: one that a user would try first.
 *
 * @param name by which {@code fuzz} finds it
 * @param scenario uses the correct protocol, and leaves everything to be drawn
 */
public record Ordinary(String name, Scenario scenario) {}
