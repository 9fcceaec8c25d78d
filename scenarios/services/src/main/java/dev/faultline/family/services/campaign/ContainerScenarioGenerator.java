package dev.faultline.family.services.campaign;

import dev.faultline.campaign.swarm.DefaultFuzzRanges;
import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.campaign.swarm.FaultParameterGenerator;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGenerator;
import dev.faultline.campaign.swarm.SimulatedEnvironmentGenerator;
import dev.faultline.campaign.swarm.UnpinnedSectionGenerator;
import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.campaign.swarm.WorkloadGenerator;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.ValueRange.Between;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.OrchestrationSpec;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Generates the scenario of one seed for a system that runs containers. The user's architecture is
 * the subject of the test, and only the user knows which load and network it is sized for. So the
 * faults and the duration are drawn, and of the rest only what the {@code fuzz} section states.
 */
record ContainerScenarioGenerator(
    Protocols protocols, boolean beyondBudget, PinnedScenarioSections pinned, SeededRandom random) {

  /** Long enough for probes, host failure detection and autoscalers to react. */
  private static final ValueRange<Duration> DURATION =
      new Between<>(Duration.ofMinutes(1), Duration.ofMinutes(6));

  /** The time scale of requests, which is shorter than that of the control plane. */
  private static final DefaultFuzzRanges USUAL = new DefaultFuzzRanges(1e9);

  // The light load for a scenario that has no workload.
  private static final Rate LIGHT_RATE = new Rate(5);
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(15);

  Scenario scenario(long seed) {
    return pinned.asWritten(seed, beyondBudget).edited(this::fill);
  }

  private void fill(ScenarioDraft draft) {
    Scenario base = pinned.base();
    FuzzSection fuzz = pinned.fuzz();
    Service service =
        protocols.service(
            base.workload()
                .map(WorkloadSettings::service)
                .orElseGet(
                    () -> protocols.guarded(base.system().protocol()).services().getFirst()));
    UnpinnedSectionGenerator sections = new UnpinnedSectionGenerator(pinned, random, draft);
    sections.duration(
        () -> ValueRangeSampler.draw(fuzz.duration().orElse(DURATION), random.at("duration")));
    sections.system(protocols, base::system);
    sections.workload(() -> Optional.of(workload(service, fuzz, draft.duration)));
    sections.environment(
        USUAL,
        (stated, drawn) -> stated.copy(drawn.withTopologyOf(draft.network), draft.network),
        drawn -> draft.disk);
    Deployment<?> deployment = protocols.deploy(draft.system);
    Optional<Service> used = draft.workload.map(load -> service);
    draft.checks =
        pinned.checksOf(draft, AvailableChecks.of(draft.system.protocol(), deployment, used));
    draft.recovery = draft.recovery == HealingPolicy.NONE ? HealingPolicy.NONE : HealingPolicy.ALL;
    draft.faults = new ArrayList<>(pinned.keptFaults());
    OrchestrationSpec system = OrchestrationSpec.of(deployment).orElseThrow();
    FaultGenerationContext scene =
        ScenarioGenerator.scene(draft, deployment).withServices(system.services());
    SimulatedEnvironmentGenerator world = new SimulatedEnvironmentGenerator(fuzz, USUAL);
    ContainerFaultGenerator faults =
        new ContainerFaultGenerator(
            new FaultParameterGenerator(scene, world, USUAL, false),
            system,
            deployment.capability(CallGraph.Provider.class).orElseThrow().callGraph());
    draft.faults.addAll(
        faults.draw(ScenarioGenerator.possibleKinds(fuzz, deployment, false), random.at("faults")));
    if (beyondBudget) {
      draft.faults.add(faults.permanentCrash(random.at("stops")));
    }
  }

  private WorkloadSettings workload(Service service, FuzzSection fuzz, Duration duration) {
    WorkloadSettings drawn =
        new WorkloadGenerator(fuzz, USUAL)
            .draw(service, pinned.base(), duration, random.at("workload"))
            .withOpen(Capacity.UNLIMITED);
    WorkloadSettings written =
        pinned
            .base()
            .workload()
            .orElseGet(() ->
                new WorkloadSettings(
                        service.name(),
                        1,
                        Optional.of(LIGHT_RATE),
                        drawn.keys(),
                        service.defaultMix(),
                        LONG_TIMEOUT)
                    .withOpen(Capacity.UNLIMITED));
    WorkloadSettings mixed = ExplicitFuzzSettings.of(fuzz, Kept.WORKLOAD).copy(drawn, written);
    return pinned.clients() ? mixed.withClients(written.clients()) : mixed;
  }
}
