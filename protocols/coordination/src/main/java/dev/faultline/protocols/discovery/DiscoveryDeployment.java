package dev.faultline.protocols.discovery;

import static dev.faultline.simulation.Timeout.Waiting.CLIENTS;

import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.system.EnsembleSpec;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The registry's servers and the service instances, of which one must be up. */
record DiscoveryDeployment(
    Ensemble ensemble, DiscoveryConfig config, DeploymentSpec<DiscoveryMessage> spec)
    implements DeclaredDeployment<DiscoveryMessage> {
  static DiscoveryDeployment of(Ensemble ensemble, List<NodeId> instances, DiscoveryConfig config) {
    Timeout ttl =
        new Timeout(
            "ttl", config.ttl(), CLIENTS, 1, "endpoints are too old by the time that they arrive");
    Timeout call =
        new Timeout(
            "callTimeout", config.callTimeout(), CLIENTS, 1, "no instance can answer in time");
    Consumer<DeploymentSpec<DiscoveryMessage>> own =
        spec ->
            spec.role(
                    DiscoveryProtocol.INSTANCES.name(),
                    instances,
                    instances.size() - 1,
                    context -> new ServiceInstance(context, ensemble, config.checkEvery()))
                .client(context -> new DiscoveryClient(context, ensemble, config))
                .clocks(new ClockAssumption.Rates(config.clockError()))
                .invariants(() -> List.of(new EndpointTtlInvariant(config.ttl())))
                .mustSee("resolved", DiscoveryFact.Resolved.class)
                .maySee("check-failed", DiscoveryFact.CheckFailed.class)
                .timeouts(config.caches() ? List.of(ttl, call) : List.of(call));
    return new DiscoveryDeployment(
        ensemble, config, EnsembleSpec.of(DiscoveryProtocol.NAME, ensemble, OfService::new, own));
  }

  /**
   * Rejects a time to live that is shorter than a lookup, since clients would retry forever. A
   * lookup takes one round trip to the leader, and one from the leader to a majority.
   */
  @Override
  public List<Misfit> misfits(RunSettings run) {
    if (!config.caches() || run.clients().isEmpty() || !run.semantics().isAtLeast(Semantics.V4)) {
      return List.of();
    }
    RoundTrips network = new RoundTrips(run.network(), run.placement());
    List<NodeId> servers = ensemble().servers();
    Duration lookup =
        network
            .until(1, run.clients(), servers)
            .getFirst()
            .plus(network.until(servers.size() / 2 + 1, servers, servers).getFirst());
    return config.ttlOnSlowClockNanos() > lookup.toNanos()
        ? List.of()
        : List.of(
            new Misfit(
                "ttl",
                Durations.format(config.ttl())
                    + " is over before the registry can answer; expected more than a lookup takes, "
                    + Durations.format(lookup)
                    + ", or 0s for no cache",
                /* refused= */ true));
  }

  /**
   * Returns the recovery phase, extended by the time for an instance to pass its health check, for
   * caches to expire and for calls to end.
   */
  @Override
  public Recovery recovery() {
    return DeclaredDeployment.super
        .recovery()
        .delayedBy(
            config.checkEvery().multipliedBy(2).plus(config.ttl()).plus(config.callTimeout()));
  }
}
