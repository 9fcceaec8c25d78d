package dev.faultline.protocols.controller;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Central management under its name. */
public final class ControllerProtocol implements Protocol<EnsembleConfig> {
  static final String NAME = "controller";
  static final Tier CONTROLLERS = new Tier("controllers", 'm', 2, 1);
  static final Tier WORKERS = new Tier("workers", 'w', 3, 1);

  private static final List<ControllerFlaw> FLAWS = List.of(ControllerFlaw.values());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Central management: a controller that is elected on a replicated log gives orders to a fleet, which refuses those of earlier epochs.";
  }

  @Override
  public EnsembleConfig defaults() {
    return EnsembleConfig.DEFAULT;
  }

  @Override
  public EnsembleConfig defaults(Duration roundTrip) {
    return EnsembleConfig.fitting(roundTrip);
  }

  @Override
  public List<String> services() {
    return List.of(FleetService.NAME);
  }

  @Override
  public List<Tier> tiers() {
    return List.of(Tier.SERVERS, CONTROLLERS, WORKERS);
  }

  @Override
  public EnsembleConfig adaptDefaults(EnsembleConfig config, Set<String> stated) {
    return config.withFittingLease(config, stated);
  }

  @Override
  public List<Flaw> flaws() {
    return KnownFlaw.flaws(FLAWS);
  }

  @Override
  public void check(EnsembleConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(EnsembleConfig config, EnsembleConfig upgraded) {
    config.checkUpgrade(upgraded);
  }

  @Override
  public Deployment<?> deploy(EnsembleConfig config, List<NodeId> nodes, Optional<String> flaw) {
    Fence fence = KnownFlaw.rules(NAME, FLAWS, flaw, () -> Fence.BY_TOKEN);
    return new ControllerDeployment(
        new Ensemble(config, Tier.SERVERS.among(nodes), 0, new CoordinationRules()),
        CONTROLLERS.among(nodes),
        WORKERS.among(nodes),
        fence);
  }
}
