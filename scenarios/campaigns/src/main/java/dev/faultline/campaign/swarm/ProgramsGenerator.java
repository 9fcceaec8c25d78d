package dev.faultline.campaign.swarm;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.ProgramScenarios;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.ProgramSettings;
import java.util.Optional;

/** Campaigns for the user's programs. */
public final class ProgramsGenerator implements FamilyGenerator {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return ProgramScenarios.includes(scenario);
  }

  /** Keeps the environment that the user has described, unless {@code fuzz} has keys for it. */
  @Override
  public PinnedScenarioSections pin(PinnedScenarioSections listed) {
    Scenario base = listed.base();
    PinnedScenarioSections pinned = listed.andUnlessVaried(Kept.CLOCKS);
    if (!base.network().over(Optional.empty()).equals(NetworkSection.CALM)) {
      pinned = pinned.andUnlessVaried(Kept.NETWORK);
    }
    if (!base.disk().equals(DiskSettings.DEFAULT)) {
      pinned = pinned.andUnlessVaried(Kept.DISK);
    }
    if (!base.operations().isEmpty()) {
      pinned = pinned.andUnlessVaried(Kept.WORKLOAD);
    }
    return base.workload().isEmpty() ? pinned.and(Kept.WORKLOAD) : pinned;
  }

  @Override
  public Scenario generate(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      long seed) {
    ProgramSettings settings = (ProgramSettings) pinned.base().system().config();
    return new ProgramScenarioGenerator(protocols, beyondBudget, pinned, settings, random)
        .scenario(seed);
  }
}
