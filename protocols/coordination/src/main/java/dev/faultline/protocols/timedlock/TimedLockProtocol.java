package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.Resource;
import dev.faultline.protocols.timedlock.TimedLockDeployment.Keeping;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the two kinds of lock that run out have in common. */
abstract class TimedLockProtocol implements Protocol<TimedLockConfig> {
  private final Keeping keeping;
  private final int usualServers;
  private final List<TimedLockFlaw> flaws;

  TimedLockProtocol(Keeping keeping, int usualServers, List<TimedLockFlaw> flaws) {
    this.keeping = keeping;
    this.usualServers = usualServers;
    this.flaws = flaws;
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
  public final List<String> services() {
    return List.of(LocksService.NAME);
  }

  @Override
  public final List<Tier> tiers() {
    return List.of(
        new Tier(Tier.SERVERS.name(), Tier.SERVERS.letter(), usualServers, 1), Resource.TIER);
  }

  @Override
  public final List<Flaw> flaws() {
    return KnownFlaw.flaws(flaws);
  }

  @Override
  public final void checkUpgrade(TimedLockConfig config, TimedLockConfig upgraded) {
    if (!config.lease().equals(upgraded.lease())) {
      throw new IllegalArgumentException("an upgrade keeps lease: clients count on it");
    }
  }

  @Override
  public final Deployment<?> deploy(
      TimedLockConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new TimedLockDeployment(
        name(), keeping, config, nodes, KnownFlaw.rules(name(), flaws, flaw, TimedLockRules::new));
  }
}
