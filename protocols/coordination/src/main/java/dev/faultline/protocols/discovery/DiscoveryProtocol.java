package dev.faultline.protocols.discovery;

import static dev.faultline.simulation.Timeout.Waiting.CLIENTS;

import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.system.EnsembleDeploymentBuilder;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The protocol {@code discovery}: a service registry with health checks and client caches. */
@BuiltInProtocol(DiscoveryProtocol.NAME)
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
    List<NodeId> servers = Tier.SERVERS.among(nodes);
    List<NodeId> instances = INSTANCES.among(nodes);
    Ensemble ensemble =
        new Ensemble(config.ensemble(), servers, 0, rules(flaw, CoordinationRules::new));
    Timeout ttl =
        new Timeout("ttl", config.ttl(), CLIENTS, 1, "endpoints expire before they arrive");
    Timeout call =
        new Timeout(
            "callTimeout", config.callTimeout(), CLIENTS, 1, "no instance can answer in time");
    Consumer<DeploymentSpec<DiscoveryMessage>> own =
        spec ->
            spec.role(
                    INSTANCES.name(),
                    instances,
                    instances.size() - 1,
                    context -> new ServiceInstance(context, ensemble, config.checkEvery()))
                .standalone(instances)
                .client(context -> new DiscoveryClient(context, ensemble, config))
                .clocks(new ClockAssumption.Rates(config.clockError()))
                .invariants(() -> List.of(new EndpointTtlInvariant(config.ttl())))
                .mustSee("resolved", DiscoveryFact.Resolved.class)
                .maySee("check-failed", DiscoveryFact.CheckFailed.class)
                .timeouts(config.caches() ? List.of(ttl, call) : List.of(call));
    return new DiscoveryDeployment(
        ensemble, config, EnsembleDeploymentBuilder.of(NAME, ensemble, OfService::new, own));
  }
}
