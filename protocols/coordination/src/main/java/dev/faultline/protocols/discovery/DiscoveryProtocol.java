package dev.faultline.protocols.discovery;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Service discovery under its name. */
public final class DiscoveryProtocol implements Protocol<DiscoveryConfig> {
  static final String NAME = "discovery";
  static final Tier INSTANCES = new Tier("instances", 'i', 3, 1);

  private static final List<DiscoveryFlaw> FLAWS = List.of(DiscoveryFlaw.values());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A registry on a replicated log: instances are in it while their sessions live and their health checks pass, and clients cache them for a time to live.";
  }

  @Override
  public DiscoveryConfig defaults() {
    return DiscoveryConfig.DEFAULT;
  }

  @Override
  public DiscoveryConfig defaults(Duration roundTrip) {
    return DiscoveryConfig.fitting(roundTrip);
  }

  @Override
  public List<String> services() {
    return List.of(EndpointsService.NAME);
  }

  @Override
  public List<Tier> tiers() {
    return List.of(Tier.SERVERS, INSTANCES);
  }

  @Override
  public DiscoveryConfig adaptDefaults(DiscoveryConfig config, Set<String> stated) {
    return config.ensemble().withFittingLease(config, stated);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(DiscoveryConfig config, RunSettings run) {
    return InactiveSetting.unless(config.caches(), "a ttl above 0s", "watch", "clockError")
        .toList();
  }

  @Override
  public List<Flaw> flaws() {
    return KnownFlaw.flaws(FLAWS);
  }

  @Override
  public void check(DiscoveryConfig config) {
    config.ensemble().check();
  }

  @Override
  public void checkUpgrade(DiscoveryConfig config, DiscoveryConfig upgraded) {
    config.ensemble().checkUpgrade(upgraded.ensemble());
  }

  @Override
  public Deployment<?> deploy(DiscoveryConfig config, List<NodeId> nodes, Optional<String> flaw) {
    CoordinationRules rules = KnownFlaw.rules(NAME, FLAWS, flaw, CoordinationRules::new);
    return new DiscoveryDeployment(
        new Ensemble(config.ensemble(), Tier.SERVERS.among(nodes), 0, rules),
        INSTANCES.among(nodes),
        config);
  }
}
