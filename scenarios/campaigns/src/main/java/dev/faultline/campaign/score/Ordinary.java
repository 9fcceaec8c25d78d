package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;

/**
 * What a user starts a first campaign with.
 *
 * @param name by which {@code fuzz} finds it
 * @param scenario about the correct protocol; it leaves everything to be drawn
 */
public record Ordinary(String name, Scenario scenario) {}
