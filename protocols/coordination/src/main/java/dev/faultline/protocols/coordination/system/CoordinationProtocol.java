package dev.faultline.protocols.coordination.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.protocols.coordination.CoordinationFact.ActedAsLeader;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.flawed.CoordinationFlaw;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.coordination.service.DataTreeClient;
import dev.faultline.protocols.coordination.service.DataTreeService;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The protocol {@code coordination}: a ZooKeeper-like service, and clients that use it. */
@BuiltInProtocol(CoordinationProtocol.NAME)
public final class CoordinationProtocol extends DeclaredProtocol<CoordinationConfig>
    implements Protocol<CoordinationConfig> {
  static final String NAME = "coordination";

  public CoordinationProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "A tree of entries on a replicated log, with sessions, ephemeral and sequential entries, watches, and recipes for elections, barriers and groups (after ZooKeeper).")
            .services(DataTreeService.NAME)
            .flaws(CoordinationFlaw.values(), CoordinationFlaw::flaw, CoordinationFlaw::rules));
  }

  @Override
  public CoordinationConfig defaults() {
    return CoordinationConfig.DEFAULT;
  }

  @Override
  public CoordinationConfig defaults(Duration roundTrip) {
    return CoordinationConfig.fitting(roundTrip);
  }

  @Override
  public CoordinationConfig adaptDefaults(CoordinationConfig config, Set<String> stated) {
    return config.ensemble().withFittingLease(config, stated);
  }

  @Override
  public void check(CoordinationConfig config) {
    config.ensemble().check();
  }

  @Override
  public void checkUpgrade(CoordinationConfig config, CoordinationConfig upgraded) {
    config.ensemble().checkUpgrade(upgraded.ensemble());
    if (config.entries() != upgraded.entries()) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'entries': all servers must start from the same tree");
    }
  }

  @Override
  public Deployment<?> deploy(
      CoordinationConfig config, List<NodeId> nodes, Optional<String> flaw) {
    Ensemble ensemble =
        new Ensemble(
            config.ensemble(), nodes, config.entries(), rules(flaw, CoordinationRules::new));
    Consumer<DeploymentSpec<CoordinationMessage>> own =
        spec ->
            spec.client(context -> new DataTreeClient(context, ensemble, config.clockError()))
                .clocks(new ClockAssumption.Rates(config.clockError()))
                .invariants(() -> CoordinationInvariants.ofRecipes(NAME))
                .mustSee("session-began", SessionBegan.class)
                .maySee("watch-fired", Notified.class)
                .maySee("leader-acted", ActedAsLeader.class)
                .goal(() ->
                    new FactCoverageGoal<>(
                        NAME + "/barrier-passed",
                        false,
                        PassedBarrier.class,
                        it -> it.parties() > 1));
    return new Cluster(
        EnsembleDeploymentBuilder.withServer(NAME, ensemble, ensemble::server, own),
        ensemble.log());
  }

  private record Cluster(DeploymentSpec<CoordinationMessage> spec, InnerLog log)
      implements DeclaredDeployment<CoordinationMessage>, LostWritesMetricCollector.OnDemand {
    @Override
    public LostWritesMetricCollector lostWritesMeter() {
      return log.lostWritesMeter(List.of());
    }
  }
}
