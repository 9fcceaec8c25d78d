package dev.faultline.protocols.coordination.system;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.flawed.CoordinationFlaw;
import dev.faultline.protocols.coordination.service.TreeService;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The coordination service under its name. */
public final class CoordinationProtocol implements Protocol<CoordinationConfig> {
  static final String NAME = "coordination";

  private static final List<CoordinationFlaw> FLAWS = List.of(CoordinationFlaw.values());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A tree of entries on a replicated log, with sessions, ephemeral and sequential entries, watches, and recipes for elections, barriers and groups (after ZooKeeper).";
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
  public List<String> services() {
    return List.of(TreeService.NAME);
  }

  @Override
  public CoordinationConfig adaptDefaults(CoordinationConfig config, Set<String> stated) {
    return config.ensemble().withFittingLease(config, stated);
  }

  @Override
  public List<Flaw> flaws() {
    return KnownFlaw.flaws(FLAWS);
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
          "an upgrade keeps entries: all servers go on from the same tree");
    }
  }

  @Override
  public Deployment<?> deploy(
      CoordinationConfig config, List<NodeId> nodes, Optional<String> flaw) {
    CoordinationRules rules = KnownFlaw.rules(NAME, FLAWS, flaw, CoordinationRules::new);
    return new CoordinationDeployment(
        new Ensemble(config.ensemble(), nodes, config.entries(), rules), config.clockError());
  }
}
