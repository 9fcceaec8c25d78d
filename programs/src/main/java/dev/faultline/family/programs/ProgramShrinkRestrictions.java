package dev.faultline.family.programs;

import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;

/** Each run of a program takes seconds, and TCP loses no single message. */
public final class ProgramShrinkRestrictions implements ShrinkRestrictionsPlugin {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.system().config() instanceof ProgramConfig;
  }

  @Override
  public boolean isCoarse() {
    return true;
  }
}
