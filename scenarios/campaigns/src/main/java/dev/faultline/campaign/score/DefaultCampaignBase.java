package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;

/**
 * The base scenario for measuring what {@code fuzz} finds with default settings: one that a user
 * would try first.
 *
 * @param name the name under which {@code fuzz} finds the scenario
 * @param scenario uses the correct protocol, and leaves everything to be drawn at random
 */
public record DefaultCampaignBase(String name, Scenario scenario) {}
