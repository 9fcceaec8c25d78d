package dev.faultline.protocols.balancer.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerMessage;
import dev.faultline.protocols.balancer.BalancerNode;
import dev.faultline.protocols.balancer.LoadBalancerClient;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.ServerNode;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.invariants.BalancerInvariants;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The servers, any balancers in front of them, and the route to the servers. */
record BalancerDeployment(List<NodeId> servers, List<NodeId> balancers, Route route)
    implements Deployment<BalancerMessage>,
        ServerTraits,
        RunRequirements,
        StateView.Provider,
        DiagnosticProvider {
  private static final Duration MIN_RECOVERY_TIME = Duration.ofSeconds(5);

  /** The recovery time allowed for load reports, latency averages and breakers, in periods. */
  private static final int SETTLING_PERIODS = 5;

  /** Limits memory: each (caller, host) pair has counters, and this many take half a gigabyte. */
  private static final int MAX_PAIRS = 2_000_000;

  BalancerDeployment {
    if (balancers.size() > MAX_PAIRS / servers.size()) {
      throw new IllegalArgumentException(
          "expected at most "
              + MAX_PAIRS / servers.size()
              + " balancers for "
              + servers.size()
              + " servers, got "
              + balancers.size());
    }
  }

  @Override
  public boolean spreadsWork() {
    return !route.policy().goesByKey();
  }

  @Override
  public boolean hasConnectionPerRequest() {
    return true;
  }

  @Override
  public int mostClients() {
    return MAX_PAIRS / (balancers.isEmpty() ? servers : balancers).size();
  }

  @Override
  public Node<BalancerMessage> node(Context<BalancerMessage> context) {
    return balancers.contains(context.self())
        ? new BalancerNode(context, route)
        : new ServerNode(context, route);
  }

  @Override
  public Client<BalancerMessage, ?, ?> client(String service, Context<BalancerMessage> context) {
    return new LoadBalancerClient(context, route.ofClients());
  }

  @Override
  public Optional<Function<Context<BalancerMessage>, Administrator<BalancerMessage>>>
      administrator() {
    return route
        .health()
        .drain()
        .map(any -> context -> new DrainCommandHandler(context, drainable()));
  }

  private List<NodeId> drainable() {
    return Stream.of(route.hosts(), balancers)
        .filter(tier -> tier.size() > 1)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Invariant> invariants() {
    return BalancerInvariants.of(route);
  }

  @Override
  public List<Sometimes> sometimes() {
    return BalancerCoverageGoals.of(route.config());
  }

  @Override
  public boolean detectsFailures() {
    return route.health().detectsFailures();
  }

  @Override
  public List<NodeId> standaloneServers() {
    return Stream.concat(servers.stream(), balancers.stream()).toList();
  }

  @Override
  public List<NodeId> errorTargets() {
    return servers;
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    groups.put(BalancerProtocol.SERVERS.name(), servers);
    if (!balancers.isEmpty()) {
      groups.put(BalancerProtocol.BALANCERS.name(), balancers);
    }
    return groups;
  }

  @Override
  public List<Timeout> timeouts() {
    // A balancer needs two responses, because Timeout counts a server's own response.
    return Stream.concat(
            timeoutsOf("clients", route.config().clientCalls(), Timeout.Waiting.CLIENTS, 1),
            timeoutsOf("balancers", route.config().balancerCalls(), Timeout.Waiting.SERVERS, 2))
        .toList();
  }

  private static Stream<Timeout> timeoutsOf(
      String section, CallSettings calls, Timeout.Waiting waiting, int answers) {
    String otherwise = "attempts time out before their responses arrive";
    String unconnected = "no connection is established in time";
    return Stream.concat(
        calls.connectTimeout().stream()
            .map(wait ->
                new Timeout(section + ".connectTimeout", wait, waiting, answers, unconnected)),
        calls.attemptTimeout().stream()
            .map(wait ->
                new Timeout(section + ".attemptTimeout", wait, waiting, answers, otherwise)));
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return new BalancerConfigWarnings(route, run).all();
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return BalancerDiagnostics.of(route);
  }

  @Override
  public boolean mayLead(NodeId server) {
    return false;
  }

  @Override
  public FaultBudget budget() {
    int ofServers = toleratedFailures(route);
    int ofBalancers = balancers.isEmpty() ? 0 : toleratedFailures(route.ofClients());
    int ofOneTier = Math.max(ofServers, ofBalancers);
    // Without health checks, the requests that the two tiers lose add up.
    int stopped = route.health().check().isPresent() ? ofServers + ofBalancers : ofOneTier;
    return new FaultBudget(stopped, ofOneTier, new ClockAssumption.None(), true);
  }

  @Override
  public FaultBudget budget(String group) {
    int nodes =
        toleratedFailures(
            group.equals(BalancerProtocol.SERVERS.name()) ? route : route.ofClients());
    return new FaultBudget(nodes, nodes, new ClockAssumption.None(), true);
  }

  /**
   * Returns how many nodes of a tier may be down at once. Without health checks, the requests sent
   * to a stopped node are lost, and at most a third of all requests may be lost; if routing prefers
   * some nodes, none may stop, since one may get any share. With health checks, half the capacity
   * must remain, and enough hosts to avoid panic mode.
   */
  private static int toleratedFailures(Route tier) {
    LongSummaryStatistics weights =
        tier.hosts().stream().mapToLong(tier.config()::weight).summaryStatistics();
    long known = Math.min(weights.getCount(), tier.routing().subset().most());
    long total = known < weights.getCount() ? known * weights.getMin() : weights.getSum();
    long withoutChecks = tier.routing().hasPreferences() ? 0 : total / (3 * weights.getMax());
    if (tier.health().check().isEmpty()) {
      return (int) withoutChecks;
    }
    long withoutPanic = (long) (known * (1 - tier.health().panicThreshold().value()));
    return (int) Math.max(withoutChecks, Math.min(withoutPanic, total / (2 * weights.getMax())));
  }

  /** Restarts all nodes, because goodput after recovery is compared with that of a full system. */
  @Override
  public Recovery recovery() {
    Optional<Duration> configured = route.config().recoverWithin();
    return new Recovery(
            new Distribution.Constant(Duration.ofMillis(1)),
            configured.orElseGet(this::defaultRecoveryTime),
            servers.size() + balancers.size())
        .provenBy(
            configured.isPresent() ? Recovery.Proof.GOODPUT : Recovery.Proof.GOODPUT_AFTER_BACKLOG);
  }

  private Duration defaultRecoveryTime() {
    BalancerConfig config = route.config();
    Duration settlingTime =
        policySettlingTime()
            .plus(config.clientCalls().memory())
            .plus(config.balancerCalls().memory());
    return MIN_RECOVERY_TIME
        .plus(config.coldStart())
        .plus(route.health().timeToReturn())
        .plus(settlingTime.multipliedBy(SETTLING_PERIODS));
  }

  private Duration policySettlingTime() {
    BalancerConfig config = route.config();
    if (route.policy().feedback() != Feedback.NONE) {
      return config.reportPeriod().plus(config.reportDelay());
    }
    // A custom policy that ignores keys is assumed to remember latencies.
    boolean mayDecay =
        route.policy() instanceof BuiltInPolicy policy
            ? policy.settings().contains(BuiltInPolicy.Setting.DECAY)
            : !route.policy().goesByKey();
    return mayDecay ? config.decay() : Duration.ZERO;
  }

  @Override
  public StateView stateView(Shapes shapes) {
    return new BalancerStateView(shapes, servers);
  }
}
