package dev.faultline.campaign.swarm;

import dev.faultline.campaign.run.ContainerSystemDetector;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;

/** Campaigns for a system that runs containers. */
public final class ServicesGenerator implements FamilyGenerator {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return ContainerSystemDetector.isIn(scenario, protocols);
  }

  /** Keeps each section for which {@code fuzz} has no key. */
  @Override
  public PinnedScenarioSections pin(PinnedScenarioSections listed) {
    PinnedScenarioSections pinned =
        listed.andUnlessVaried(Kept.SYSTEM, Kept.NETWORK, Kept.DISK, Kept.CLOCKS);
    return listed.base().workload().isPresent() ? pinned.andUnlessVaried(Kept.WORKLOAD) : pinned;
  }

  @Override
  public Scenario generate(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      long seed) {
    return new OrchestratedScenarioGenerator(protocols, beyondBudget, pinned, random)
        .scenario(seed);
  }
}
