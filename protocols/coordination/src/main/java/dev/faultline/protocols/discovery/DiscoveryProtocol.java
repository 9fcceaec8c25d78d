package dev.faultline.protocols.discovery;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The protocol {@code discovery}: a service registry with health checks and client caches. */
public final class DiscoveryProtocol extends DeclaredProtocol<DiscoveryConfig>
    implements Protocol<DiscoveryConfig> {
  static final String NAME = "discovery";
  static final Tier INSTANCES = new Tier("instances", 'i', 3, 1);

  public DiscoveryProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "A service registry on a replicated log: instances stay registered while their sessions are alive and their health checks pass, and clients cache them for a time to live.")
            .services(EndpointsService.NAME)
            .tiers(Tier.SERVERS, INSTANCES)
            .flaws(DiscoveryFlaw.values(), DiscoveryFlaw::flaw, DiscoveryFlaw::rules));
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
  public DiscoveryConfig adaptDefaults(DiscoveryConfig config, Set<String> stated) {
    return config.ensemble().withFittingLease(config, stated);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(DiscoveryConfig config, RunSettings run) {
    return InactiveSetting.unless(config.caches(), "a ttl above 0s", "watch", "clockError")
        .toList();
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
    CoordinationRules rules = rules(flaw, CoordinationRules::new);
    return DiscoveryDeployment.of(
        new Ensemble(config.ensemble(), Tier.SERVERS.among(nodes), 0, rules),
        INSTANCES.among(nodes),
        config);
  }
}
