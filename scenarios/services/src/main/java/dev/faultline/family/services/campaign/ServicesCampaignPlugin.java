package dev.faultline.family.services.campaign;

import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.campaign.tolerance.Assumption;
import dev.faultline.campaign.tolerance.Condition;
import dev.faultline.campaign.tolerance.FaultBudgetAssumptions;
import dev.faultline.campaign.tolerance.ToleranceTestPlugin;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.OrchestrationSpec;
import java.util.List;

/**
 * Campaigns for a system that runs containers. It is the user's own architecture, so fuzzing and
 * shrinking keep it and its load: a failure of any other would say nothing about it.
 */
public final class ServicesCampaignPlugin
    implements ScenarioGeneratorPlugin, ShrinkRestrictionsPlugin, ToleranceTestPlugin {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return OrchestrationSpec.of(protocols.deploy(scenario.system())).isPresent();
  }

  @Override
  public boolean keepsLoad() {
    return true;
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
    return new ContainerScenarioGenerator(protocols, beyondBudget, pinned, random).scenario(seed);
  }

  @Override
  public List<Assumption> assumptions(List<Assumption> ofBudget, Deployment<?> system) {
    return OrchestrationSpec.of(system).isEmpty()
        ? ofBudget
        : ofBudget.stream().map(ServicesCampaignPlugin::forContainers).toList();
  }

  /**
   * The system keeps its invariants under any fault, but promises no availability, which depends on
   * its architecture. It refuses a network without checksums.
   */
  private static Assumption forContainers(Assumption assumption) {
    return new Assumption(
        assumption.name(),
        assumption.inside().map(each -> new Condition(each.words(), each.settings(), false)),
        assumption
            .beyond()
            .filter(each -> !each.settings().contains(FaultBudgetAssumptions.NO_CHECKSUMS)));
  }
}
