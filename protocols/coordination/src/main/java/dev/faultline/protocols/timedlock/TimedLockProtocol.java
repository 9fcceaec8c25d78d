package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.FencedResourceServer;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.timedlock.TimedLockDeployment.LockStorage;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The base class of the protocols {@code redlock} and {@code file-lock}. */
abstract class TimedLockProtocol extends DeclaredProtocol<TimedLockConfig>
    implements Protocol<TimedLockConfig> {
  private final LockStorage storage;

  TimedLockProtocol(
      ProtocolSpec spec, LockStorage storage, int defaultServers, TimedLockFlaw... flaws) {
    super(
        spec.services(LocksService.NAME)
            .tiers(
                new Tier(Tier.SERVERS.name(), Tier.SERVERS.letter(), defaultServers, 1),
                FencedResourceServer.TIER)
            .flaws(flaws, TimedLockFlaw::flaw, TimedLockFlaw::rules));
    this.storage = storage;
  }

  @Override
  public final TimedLockConfig defaults() {
    return TimedLockConfig.DEFAULT;
  }

  @Override
  public final TimedLockConfig defaults(Duration roundTrip) {
    return TimedLockConfig.fitting(roundTrip);
  }

  @Override
  public final void checkUpgrade(TimedLockConfig config, TimedLockConfig upgraded) {
    if (!config.lease().equals(upgraded.lease())) {
      throw new IllegalArgumentException("an upgrade cannot change 'lease': clients rely on it");
    }
  }

  @Override
  public final Deployment<?> deploy(
      TimedLockConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new TimedLockDeployment(
        name(), storage, config, nodes, rules(flaw, TimedLockRules::new));
  }
}
