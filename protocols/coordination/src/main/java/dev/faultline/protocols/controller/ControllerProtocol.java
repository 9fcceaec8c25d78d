package dev.faultline.protocols.controller;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.coordination.system.EnsembleDeploymentBuilder;
import dev.faultline.protocols.coordination.system.EnsembleProtocol;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The protocol {@code controller}: an elected controller manages a fleet of workers. */
@BuiltInProtocol(ControllerProtocol.NAME)
public final class ControllerProtocol extends EnsembleProtocol {
  static final String NAME = "controller";
  static final Tier CONTROLLERS = new Tier("controllers", 'm', 2, 1);
  static final Tier WORKERS = new Tier("workers", 'w', 3, 1);

  public ControllerProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Central management: a controller, elected on a replicated log, sends commands to a fleet of workers, which reject commands of earlier epochs.")
            .services(FleetService.NAME)
            .tiers(Tier.SERVERS, CONTROLLERS, WORKERS)
            .flaws(ControllerFlaw.values(), ControllerFlaw::flaw, ControllerFlaw::rules));
  }

  @Override
  public Deployment<?> deploy(EnsembleConfig config, List<NodeId> nodes, Optional<String> flaw) {
    Fence fence = rules(flaw, () -> Fence.BY_TOKEN);
    Ensemble ensemble = new Ensemble(config, Tier.SERVERS.among(nodes), 0, new CoordinationRules());
    List<NodeId> controllers = CONTROLLERS.among(nodes);
    List<NodeId> fleet = WORKERS.among(nodes);
    int compactEvery = config.compactEvery().orElse(0);
    Consumer<DeploymentSpec<ControllerMessage>> own =
        spec ->
            spec.role(
                    CONTROLLERS.name(),
                    controllers,
                    controllers.size() - 1,
                    context -> new Controller(context, ensemble, fleet))
                .role(
                    WORKERS.name(),
                    fleet,
                    (fleet.size() - 1) / 2,
                    context -> new FleetWorker(context, fence, compactEvery))
                .standalone(fleet)
                .client(context -> new FleetOperatorClient(context, ensemble))
                .invariants(() ->
                    List.of(new EpochFencingInvariant(), new FleetConvergenceInvariant(fleet)))
                .invariants(() -> List.of(CoordinationInvariants.ofContenders(NAME)))
                .mustSee("obeyed", ControllerFact.Obeyed.class)
                .goal(() ->
                    FactCoverageGoal.again(
                        NAME + "/controller-replaced", ControllerFact.TookControl.class))
                .maySee("order-refused", ControllerFact.Disobeyed.class);
    return new Cluster(
        EnsembleDeploymentBuilder.of(NAME, ensemble, ControllerMessage.OfService::new, own),
        ensemble.log());
  }

  private record Cluster(DeploymentSpec<ControllerMessage> spec, InnerLog log)
      implements DeclaredDeployment<ControllerMessage>, LostWritesMetricCollector.OnDemand {
    @Override
    public LostWritesMetricCollector lostWritesMeter() {
      return log.lostWritesMeter(List.of());
    }
  }
}
