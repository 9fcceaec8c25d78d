package dev.faultline.family.programs;

import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.disk.DiskSettings;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.Optional;

/** Campaigns for the user's programs. */
public final class ProgramCampaignPlugin implements ScenarioGeneratorPlugin {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.system().config() instanceof ProgramConfig;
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
    ProgramConfig settings = (ProgramConfig) pinned.base().system().config();
    return new ProgramScenarioGenerator(protocols, beyondBudget, pinned, settings, random)
        .scenario(seed);
  }

  @Override
  public Optional<String> variedSettings() {
    return Optional.of("preemption, partial reads");
  }

  @Override
  public boolean keepsOperationMix() {
    return true;
  }
}
