package dev.faultline.protocols.balancer.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.RequestsService;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.flawed.BalancerFlaw;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.simulation.loading.Extensible;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The protocol {@code balancer}: load balancing with built-in and custom policies. */
@BuiltInProtocol("balancer")
public final class BalancerProtocol extends DeclaredProtocol<BalancerConfig>
    implements Protocol<BalancerConfig>, Extensible<PolicyProvider>, ModelScope.General {
  static final Tier SERVERS = new Tier("servers", 's', 3, 1);
  static final Tier BALANCERS = new Tier("balancers", 'b', 1, 0);

  private final PolicyRegistry policies;

  /** Creates the protocol with only the built-in policies. */
  public BalancerProtocol() {
    this(List.of());
  }

  private BalancerProtocol(List<PolicyProvider> custom) {
    super(
        ProtocolSpec.named(
                "balancer",
                "Load balancing: a policy picks one of the servers s1 onwards for each request, in the balancers b1 onwards or, without any, in each client (after Envoy, nginx, gRPC and Finagle).")
            .services(RequestsService.NAME)
            .tiers(SERVERS, BALANCERS)
            .flaws(BalancerFlaw.values(), BalancerFlaw::flaw, BalancerFlaw::rules));
    this.policies = new PolicyRegistry(custom);
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "load balancers like Envoy, nginx and gRPC's",
        List.of(
            "policies and weights",
            "active and passive health checks",
            "priorities, zones and subsets",
            "timeouts, retries and hedging",
            "circuit breakers and load shedding"),
        List.of(
            "nginx's and HAProxy's least connections per weight",
            "limits and idle timeouts of connection pools",
            "TLS",
            "HTTP/2 streams",
            "service discovery and DNS",
            "Envoy's unhealthy_interval"));
  }

  @Override
  public Class<PolicyProvider> extensionPoint() {
    return PolicyProvider.class;
  }

  @Override
  public BalancerProtocol extendedBy(List<PolicyProvider> extensions) {
    return new BalancerProtocol(extensions);
  }

  @Override
  public BalancerConfig defaults() {
    return BalancerConfig.DEFAULT;
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(BalancerDiagnostics.class);
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void checkUpgrade(BalancerConfig config, BalancerConfig upgraded) {
    // Servers send feedback for one policy, and cycles are checked against one set of weights.
    if (!config.policy().equals(upgraded.policy())
        || !config.weights().equals(upgraded.weights())) {
      throw new IllegalArgumentException("an upgrade must not change 'policy' or 'weights'");
    }
    // The invariants also assume that these settings never change.
    if (!config.health().equals(upgraded.health())
        || !config.routing().equals(upgraded.routing())) {
      throw new IllegalArgumentException("an upgrade must not change 'health' or 'routing'");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(BalancerConfig config, RunSettings run) {
    Route route = deployment(config, run.nodes(), Optional.empty()).route();
    return Stream.of(
            new UnusedPolicySettingsFinder(route).all(),
            new UnusedServerSettingsFinder(config, run).all(),
            new UnusedHealthSettingsFinder(route, run).all(),
            UnusedCallSettingsFinder.of(route, run))
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public Deployment<?> deploy(BalancerConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deployment(config, nodes, flaw);
  }

  private BalancerDeployment deployment(
      BalancerConfig config, List<NodeId> nodes, Optional<String> flaw) {
    BalancerRules rules = rules(flaw, BalancerRules::new);
    List<NodeId> servers = SERVERS.among(nodes);
    requireServers("weights", config.weights().keySet(), servers);
    requireServers("speeds", config.speeds().keySet(), servers);
    requireServers("errors", config.errors().keySet(), servers);
    requireServers("probeErrors", config.probeErrors().keySet(), servers);
    config
        .routing()
        .ifPresent(routing ->
            requireServers("routing.priorities", routing.priorities().keySet(), servers));
    List<NodeId> hosts = servers.stream().filter(server -> config.weight(server) > 0).toList();
    if (hosts.isEmpty()) {
      throw new IllegalArgumentException(
          "weights sum to 0, so no server could get a request; expected at least one weight above 0");
    }
    List<NodeId> balancers = BALANCERS.among(nodes);
    if (balancers.isEmpty() && config.balancers().isPresent()) {
      throw new IllegalArgumentException(
          "balancers: the system has no balancer nodes, so clients call the servers directly; move these settings to 'clients'");
    }
    return new BalancerDeployment(
        servers, balancers, new Route(hosts, policy(config), config, rules, balancers));
  }

  private PolicyProvider policy(BalancerConfig config) {
    PolicyProvider policy = policies.named(config.policy());
    if (policy.feedback() != Feedback.NONE && config.reportPeriod().isZero()) {
      throw new IllegalArgumentException(
          "reportPeriod is 0s, so no server reports, but "
              + policy.word()
              + " needs load reports; expected a period such as 1s");
    }
    return policy;
  }

  private static void requireServers(String setting, Set<NodeId> named, List<NodeId> servers) {
    for (NodeId node : named) {
      if (!servers.contains(node)) {
        throw new IllegalArgumentException(
            setting
                + "."
                + node
                + ": expected a server, s1 to "
                + servers.getLast()
                + ", got "
                + node);
      }
    }
  }
}
