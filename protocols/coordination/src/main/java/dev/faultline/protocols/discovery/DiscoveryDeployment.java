package dev.faultline.protocols.discovery;

import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** Adds the cache's time to live to the validation and the recovery bound of a deployment. */
record DiscoveryDeployment(
    Ensemble ensemble, DiscoveryConfig config, DeploymentSpec<DiscoveryMessage> spec)
    implements DeclaredDeployment<DiscoveryMessage>, LostWritesMetricCollector.OnDemand {
  @Override
  public LostWritesMetricCollector lostWritesMeter() {
    return ensemble.log().lostWritesMeter(List.of());
  }

  /**
   * Rejects a time to live that is shorter than a lookup, since clients would retry forever. A
   * lookup takes one round trip to the leader, and one from the leader to a majority.
   */
  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    if (!config.caches() || run.clients().isEmpty()) {
      return List.of();
    }
    RoundTrips network = new RoundTrips(run.network(), run.placement());
    List<NodeId> servers = ensemble.servers();
    Duration lookup =
        network
            .until(1, run.clients(), servers)
            .getFirst()
            .plus(network.until(servers.size() / 2 + 1, servers, servers).getFirst());
    return config.ttlOnSlowClockNanos() > lookup.toNanos()
        ? List.of()
        : List.of(
            new ConfigProblem(
                "ttl",
                Durations.format(config.ttl())
                    + " expires before the registry can answer; expected more than the time of a lookup, "
                    + Durations.format(lookup)
                    + ", or 0s for no cache",
                /* refused= */ true));
  }

  /** Extends the recovery time for health checks to pass, caches to expire and calls to end. */
  @Override
  public Recovery recovery() {
    return DeclaredDeployment.super
        .recovery()
        .delayedBy(
            config.checkEvery().multipliedBy(2).plus(config.ttl()).plus(config.callTimeout()));
  }
}
