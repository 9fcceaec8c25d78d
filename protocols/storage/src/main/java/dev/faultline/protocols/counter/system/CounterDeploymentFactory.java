package dev.faultline.protocols.counter.system;

import static dev.faultline.simulation.Timeout.Waiting.CLIENTS;
import static dev.faultline.simulation.Timeout.Waiting.SERVERS;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.counter.CounterFact;
import dev.faultline.protocols.counter.CounterMessage;
import dev.faultline.protocols.counter.CounterNodeFactory;
import dev.faultline.protocols.counter.CounterOperation;
import dev.faultline.protocols.counter.CounterRules;
import dev.faultline.protocols.counter.CountersService;
import dev.faultline.protocols.counter.invariants.CounterConvergenceInvariant;
import dev.faultline.protocols.counter.invariants.NoLostIncrements;
import dev.faultline.protocols.gossip.GossipFact;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Creates the deployment for each kind of counter. No kind relies on timing, and all need disks
 * that do not lose synced data.
 */
final class CounterDeploymentFactory {
  /** The maximum number of timeouts that a client spends on a server that is down. */
  private static final int TIMEOUTS_PER_SERVER = 4;

  /** The election timeouts allowed for all followers to catch up, including a leader change. */
  private static final int ELECTIONS = 20;

  private CounterDeploymentFactory() {}

  static Deployment<CounterMessage> of(
      CounterConfig config, List<NodeId> servers, CounterRules rules) {
    CounterNodeFactory nodes = new CounterNodeFactory(config, servers, rules);
    int mayStop =
        nodes.log().map(log -> log.system().budget().stopped()).orElse(servers.size() - 1);
    DeploymentSpec<CounterMessage> spec =
        new DeploymentSpec<CounterMessage>(CounterProtocol.NAME)
            .role(Tier.SERVERS.name(), servers, mayStop, nodes::server)
            .client(nodes::client)
            .invariants(() -> List.of(new NoLostIncrements(servers)))
            .invariants(() ->
                servers.size() > 1 ? List.of(new CounterConvergenceInvariant(servers)) : List.of())
            .mustSee("counted", CounterFact.ChangeConfirmed.class);
    return switch (config.kind()) {
      case SINGLE -> new Linearizable(withOwnDisks(spec, config, 1, Duration.ZERO));
      case REPLICATED -> replicated(spec, config, nodes.log().orElseThrow());
      case G_COUNTER, PN_COUNTER -> gossiping(spec, config, servers.size());
    };
  }

  private static Replicated replicated(
      DeploymentSpec<CounterMessage> spec, CounterConfig config, InnerLog log) {
    Duration catchUp = config.electionTimeout().max().multipliedBy(ELECTIONS);
    return new Replicated(
        spec.format(log::format)
            .invariants(log.system()::rulesInside)
            .timeouts(log.system().timeouts())
            .recovery(() -> log.system().recovery().restingWithin(catchUp)),
        log);
  }

  private static Gossiping gossiping(
      DeploymentSpec<CounterMessage> spec, CounterConfig config, int servers) {
    Duration spread = config.round().multipliedBy(GossipSettings.roundsToSpread(servers));
    // No session guarantee holds, because a client changes servers after a timeout.
    withOwnDisks(spec, config, servers, spread)
        .guarantees(ConsistencyModel.EVENTUAL)
        .maySee("member-down", GossipFact.MemberDown.class)
        .maySee("member-back", GossipFact.MemberUp.class);
    if (config.detector() == GossipSettings.Detector.SWIM) {
      String otherwise = "servers are suspected before they can answer";
      spec.timeouts(List.of(new Timeout("round", config.round(), SERVERS, 2, otherwise)));
    }
    return new Gossiping(spec, config.kind() == CounterConfig.Kind.G_COUNTER);
  }

  /** Adds the timeouts and recovery bound for servers that have no leader and answer alone. */
  private static DeploymentSpec<CounterMessage> withOwnDisks(
      DeploymentSpec<CounterMessage> spec, CounterConfig config, int servers, Duration spread) {
    Duration retry = config.clientRetry();
    Duration bound = retry.multipliedBy(TIMEOUTS_PER_SERVER * (servers + 1L)).plusSeconds(1);
    Duration sync = Duration.ofMillis(1);
    Distribution latency = new Distribution.Constant(Duration.ofNanos(100_000));
    Recovery recovery = new Recovery(latency, new Distribution.Constant(sync), bound, sync, 1);
    String otherwise = "clients retry before a server can answer";
    return spec.leaders(List.of())
        .timeouts(List.of(new Timeout("clientRetry", retry, CLIENTS, 1, otherwise)))
        .recovery(() -> recovery.restingWithin(spread.plusSeconds(1)));
  }

  private record Linearizable(DeploymentSpec<CounterMessage> spec)
      implements DeclaredDeployment<CounterMessage> {}

  private record Replicated(DeploymentSpec<CounterMessage> spec, InnerLog log)
      implements DeclaredDeployment<CounterMessage>, LostWritesMetricCollector.OnDemand {
    @Override
    public LostWritesMetricCollector lostWritesMeter() {
      return log.lostWritesMeter(List.of());
    }
  }

  private record Gossiping(DeploymentSpec<CounterMessage> spec, boolean onlyGrows)
      implements DeclaredDeployment<CounterMessage> {

    @Override
    public boolean detectsFailures() {
      return true;
    }

    @Override
    public List<ConfigProblem> misfits(RunSettings run) {
      String problem = "a g-counter only grows, so every decrement fails; a pn-counter can do both";
      return onlyGrows && decrements(run)
          ? List.of(new ConfigProblem("kind", problem, false))
          : List.of();
    }

    private static boolean decrements(RunSettings run) {
      if (!run.operations().isEmpty()) {
        return run.operations().stream()
            .anyMatch(planned -> planned.operation() instanceof CounterOperation.Decrement);
      }
      return !run.replayed()
          && run.workload()
              .map(load -> load.mix().get(CountersService.DECREMENT))
              .filter(share -> !share.isNone())
              .isPresent();
    }
  }
}
