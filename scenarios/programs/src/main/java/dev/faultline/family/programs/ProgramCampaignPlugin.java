package dev.faultline.family.programs;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.disk.DiskSettings;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.system.ProgramDeployment;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Campaigns for the user's programs. */
public final class ProgramCampaignPlugin implements ScenarioGeneratorPlugin {
  private final ReachedCode reached;

  public ProgramCampaignPlugin() {
    this(ReachedCode.NONE);
  }

  private ProgramCampaignPlugin(ReachedCode reached) {
    this.reached = reached;
  }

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
    // The generator keeps either of the two if it is stated alone, and draws the other.
    if (!base.disk().sync().equals(DiskSettings.DEFAULT.sync())
        && !base.disk().damage().equals(DiskSettings.DEFAULT.damage())) {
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
    return new ProgramScenarioGenerator(protocols, beyondBudget, pinned, settings, reached, random)
        .scenario(seed);
  }

  @Override
  public Duration earliestFault(Scenario base) {
    return ((ProgramConfig) base.system().config()).startsWithin();
  }

  @Override
  public boolean limitsDowntime(Scenario base) {
    return new DowntimeLimits((ProgramConfig) base.system().config(), base.system().servers())
        .isLimited(base.workload().map(WorkloadSettings::clients).orElse(0));
  }

  @Override
  public boolean learns() {
    return true;
  }

  /** More faults in a run that has failed, or exceeds the budget, would show nothing new. */
  @Override
  public ScenarioGeneratorPlugin after(SeedRun run, Protocols protocols) {
    ProgramConfig settings = (ProgramConfig) run.scenario().system().config();
    return run.failed() || !FaultBudgetCheck.excess(run.scenario(), protocols).isEmpty()
        ? this
        : new ProgramCampaignPlugin(reached.after(run, settings.startsWithin()));
  }

  @Override
  public Optional<CodeCoverage> codeCoverage(
      Scenario base, Protocols protocols, List<Integer> coveredBlocks) {
    return protocols
        .deploy(base.system())
        .capability(ProgramDeployment.class)
        .map(ProgramDeployment::specs)
        .map(specs ->
            ProgramCoverageAnalyzer.analyze(
                specs.allClassPaths(), specs.config().ownCode(), coveredBlocks));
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
