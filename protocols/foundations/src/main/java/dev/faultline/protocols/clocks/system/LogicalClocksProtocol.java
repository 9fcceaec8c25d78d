package dev.faultline.protocols.clocks.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.clocks.ClockFact.EventType;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.ClockMessage;
import dev.faultline.protocols.clocks.ClockMessage.PeerMessage;
import dev.faultline.protocols.clocks.ClockMessage.Reply;
import dev.faultline.protocols.clocks.ClockMessage.Request;
import dev.faultline.protocols.clocks.ClocksConfig;
import dev.faultline.protocols.clocks.LogicalClockRules;
import dev.faultline.protocols.clocks.LogicalClockServer;
import dev.faultline.protocols.clocks.TimestampOperation;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.protocols.clocks.TimestampsWorkloadService;
import dev.faultline.protocols.clocks.causality.CausalityChecker;
import dev.faultline.protocols.clocks.causality.LogicalClockMetricCollector;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The protocol {@code logical-clocks}. It assumes nothing about timing or wall clocks. */
@BuiltInProtocol("logical-clocks")
public final class LogicalClocksProtocol extends DeclaredProtocol<ClocksConfig> {
  private static final String NAME = "logical-clocks";
  private static final int MIN_SERVERS = 2;

  /** The checker keeps a vector of this length for every event. */
  private static final int MAX_SERVERS = 64;

  public LogicalClocksProtocol() {
    super(
        ClockFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "Lamport, vector and hybrid logical clocks beside wall clocks; the true causality of the run checks them.")
                .services(TimestampsWorkloadService.NAME)
                .tiers(new Tier(Tier.SERVERS.name(), 'n', 3, MIN_SERVERS))));
  }

  @Override
  public ClocksConfig defaults() {
    return defaults(Duration.ZERO);
  }

  @Override
  public ClocksConfig defaults(Duration roundTrip) {
    return ClocksConfig.fitting(roundTrip);
  }

  @Override
  public void check(ClocksConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(ClocksConfig config, ClocksConfig upgraded) {
    if (!config.maxOffset().equals(upgraded.maxOffset())) {
      throw new IllegalArgumentException(
          "an upgrade cannot change maxOffset: all servers are checked against one limit");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(ClocksConfig config, RunSettings run) {
    return InactiveSetting.unless(run.servers().size() > 2, "at least 3 servers", "V02").toList();
  }

  @Override
  public Deployment<?> deploy(ClocksConfig config, List<NodeId> servers, Optional<String> flaw) {
    Require.between("nodes", servers.size(), MIN_SERVERS, MAX_SERVERS);
    LogicalClockRules rules = rules(flaw, LogicalClockRules::new);
    DeploymentSpec<ClockMessage> spec =
        new DeploymentSpec<ClockMessage>(NAME)
            .role(
                Tier.SERVERS.name(),
                servers,
                servers.size() - 1,
                context -> new LogicalClockServer(context, servers, config, rules))
            .client(context -> client(context, servers, config))
            .leaders(List.of())
            .guarantees()
            .invariants(() -> new CausalityChecker(servers, config.maxOffsetMicros()).invariants())
            .invariants(() ->
                List.of(new SyncBeforeAckInvariant(NAME, List.of(PeerMessage.class, Reply.class))))
            .goal(() ->
                new FactCoverageGoal<>(
                    NAME + "/received",
                    true,
                    Stamped.class,
                    fact -> fact.type() == EventType.RECEIVE))
            .goal(() ->
                new FactCoverageGoal<>(
                    NAME + "/restored", false, Recovered.class, fact -> fact.events() > 0))
            .maySee("rejected", Rejected.class)
            .timeouts(List.of(Waits.ofClients(config.clientRetry())))
            .recovery(() -> recovery(config, servers.size()));
    return new Cluster(spec, servers, config);
  }

  private static Client<ClockMessage, TimestampOperation, Timestamps> client(
      Context<ClockMessage> context, List<NodeId> servers, ClocksConfig config) {
    return new RpcClient<ClockMessage, TimestampOperation, Timestamps>(
            context,
            servers,
            config.clientRetry(),
            Request::new,
            Reply.class,
            Reply::id,
            Reply::timestamps)
        .spreadRequests();
  }

  /**
   * One server suffices. The bound lets a client time out twice at each before it finds that one.
   */
  private static Recovery recovery(ClocksConfig config, int servers) {
    Duration bound = config.clientRetry().multipliedBy(2L * servers).plusSeconds(1);
    return new Recovery(new Distribution.Constant(Duration.ofMillis(1)), bound, 1);
  }

  private record Cluster(
      DeploymentSpec<ClockMessage> spec, List<NodeId> servers, ClocksConfig config)
      implements DeclaredDeployment<ClockMessage>, MetricCollector.Provider, RunRequirements {
    @Override
    public boolean needsHandlerFacts() {
      return true;
    }

    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(
          new LogicalClockMetricCollector(
              servers, config.maxOffset().isPresent(), warmUpNanos, durationNanos));
    }
  }
}
