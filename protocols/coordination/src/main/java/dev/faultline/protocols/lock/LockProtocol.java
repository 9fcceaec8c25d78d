package dev.faultline.protocols.lock;

import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.Resource;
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

/** Fenced locks under their name. */
public final class LockProtocol implements Protocol<EnsembleConfig> {
  static final String NAME = "lock";

  private static final List<LockFlaw> FLAWS = List.of(LockFlaw.values());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Locks on a replicated log, with sessions, wait queues, and fencing tokens that resources check (after ZooKeeper's recipe and etcd's mutex).";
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
    return List.of(LocksService.NAME);
  }

  @Override
  public List<Tier> tiers() {
    return List.of(Tier.SERVERS, Resource.TIER);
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
    LockRules rules = KnownFlaw.rules(NAME, FLAWS, flaw, LockRules::new);
    return new LockDeployment(
        new Ensemble(config, Tier.SERVERS.among(nodes), 0, rules),
        Resource.TIER.among(nodes),
        rules.fence());
  }
}
