package dev.faultline.protocols.discovery;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.network.RoundTrips;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.system.EnsembleDeployment;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The servers of the registry, and instances, of which one is enough. */
final class DiscoveryDeployment extends EnsembleDeployment<DiscoveryMessage>
    implements Deployment<DiscoveryMessage> {
  private static final String NAME = DiscoveryProtocol.NAME;

  private final DiscoveryConfig config;

  DiscoveryDeployment(Ensemble ensemble, List<NodeId> instances, DiscoveryConfig config) {
    super(
        NAME,
        ensemble,
        List.of(new Group(DiscoveryProtocol.INSTANCES.name(), instances, instances.size() - 1)),
        new ClockAssumption.Rates(config.clockError()));
    this.config = config;
  }

  @Override
  public Node<DiscoveryMessage> node(Context<DiscoveryMessage> context) {
    return serves(context.self())
        ? server(context, OfService::new)
        : new Instance(context, ensemble(), config.checkEvery());
  }

  @Override
  public Client<DiscoveryMessage, ?, ?> client(String service, Context<DiscoveryMessage> context) {
    return new Caller(context, ensemble(), config);
  }

  @Override
  protected List<Invariant> ownInvariants() {
    return List.of(new EndpointsExpire(config.ttl()));
  }

  @Override
  protected List<Sometimes> ownSigns() {
    return List.of(
        new Sign<>(NAME + "/resolved", true, DiscoveryFact.Resolved.class, any -> true),
        new Sign<>(NAME + "/check-failed", DiscoveryFact.CheckFailed.class));
  }

  @Override
  public List<Timeout> timeouts() {
    Timeout ttl =
        new Timeout(
            "ttl",
            config.ttl(),
            Timeout.Waiting.CLIENTS,
            1,
            "endpoints are too old by the time that they arrive");
    Timeout call =
        new Timeout(
            "callTimeout",
            config.callTimeout(),
            Timeout.Waiting.CLIENTS,
            1,
            "no instance can answer in time");
    return Stream.concat(
            super.timeouts().stream(), config.caches() ? Stream.of(ttl, call) : Stream.of(call))
        .toList();
  }

  /**
   * A client asks again when an answer is too old, so it would ask without end. A lookup takes a
   * round trip to the leader, and one from there to a majority.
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

  /** Beside what the registry needs, an instance passes its check, caches run out and calls end. */
  @Override
  public Recovery recovery() {
    return super.recovery()
        .delayedBy(
            config.checkEvery().multipliedBy(2).plus(config.ttl()).plus(config.callTimeout()));
  }
}
