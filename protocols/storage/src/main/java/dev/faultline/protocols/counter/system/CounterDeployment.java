package dev.faultline.protocols.counter.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.counter.CounterConfig.Kind;
import dev.faultline.protocols.counter.CounterFact;
import dev.faultline.protocols.counter.CounterMessage;
import dev.faultline.protocols.counter.CounterNodes;
import dev.faultline.protocols.counter.CounterOperation;
import dev.faultline.protocols.counter.CounterRules;
import dev.faultline.protocols.counter.CountersService;
import dev.faultline.protocols.counter.invariants.Convergence;
import dev.faultline.protocols.counter.invariants.NoLostIncrements;
import dev.faultline.protocols.gossip.GossipFact;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** The servers of counters. No kind relies on time; all need disks that keep what they synced. */
final class CounterDeployment implements Deployment<CounterMessage> {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  /** A client spends so many waits on a server that is down, at most, before it asks the next. */
  private static final int WAITS = 4;

  /**
   * A log that works has a leader, who brings the others up to date; this leaves time for a new
   * one.
   */
  private static final int ELECTIONS = 20;

  private final CounterConfig config;
  private final List<NodeId> servers;
  private final CounterNodes nodes;

  private final Optional<ReplicatedLog<?>> log;

  CounterDeployment(CounterConfig config, List<NodeId> servers, CounterRules rules) {
    this.config = config;
    this.servers = List.copyOf(servers);
    this.nodes = new CounterNodes(config, servers, rules);
    this.log = nodes.log().map(InnerLog::system);
  }

  @Override
  public Node<CounterMessage> node(Context<CounterMessage> context) {
    return nodes.server(context);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    nodes.log().ifPresent(kept -> kept.format(server, disk));
  }

  @Override
  public Client<CounterMessage, ?, ?> client(String service, Context<CounterMessage> context) {
    return nodes.client(context);
  }

  @Override
  public boolean isLinearizable(String service) {
    return !config.kind().gossips();
  }

  @Override
  public boolean detectsFailures() {
    return config.kind().gossips();
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> invariants = new ArrayList<>(List.of(new NoLostIncrements(servers)));
    if (servers.size() > 1) {
      invariants.add(new Convergence(servers));
    }
    log.ifPresent(kept -> invariants.addAll(kept.rulesInside()));
    return List.copyOf(invariants);
  }

  @Override
  public List<Sometimes> sometimes() {
    Sometimes counted =
        new Sign<>("counter/counted", true, CounterFact.ChangeConfirmed.class, any -> true);
    return config.kind().gossips()
        ? List.of(
            counted,
            new Sign<>("counter/member-down", GossipFact.MemberDown.class),
            new Sign<>("counter/member-back", GossipFact.MemberUp.class))
        : List.of(counted);
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    return new LinkedHashMap<>(Map.of(Tier.SERVERS.name(), servers));
  }

  @Override
  public boolean mayLead(NodeId server) {
    return log.isPresent();
  }

  /** Any one server that gossips can answer. */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(
        log.map(kept -> kept.budget().stopped()).orElse(servers.size() - 1),
        0,
        new ClockAssumption.None(),
        false);
  }

  @Override
  public List<Timeout> timeouts() {
    if (log.isPresent()) {
      return log.get().timeouts();
    }
    Timeout clients =
        new Timeout(
            "clientRetry",
            config.clientRetry(),
            Timeout.Waiting.CLIENTS,
            1,
            "clients ask again before a server can answer");
    boolean probes = config.kind().gossips() && config.detector() == GossipSettings.Detector.SWIM;
    return probes
        ? List.of(
            clients,
            new Timeout(
                "round",
                config.round(),
                Timeout.Waiting.SERVERS,
                2,
                "servers are suspected before they can answer"))
        : List.of(clients);
  }

  @Override
  public List<Misfit> misfits(RunSettings run) {
    List<Misfit> misfits = new ArrayList<>();
    if (config.kind() == Kind.G_COUNTER && decrements(run)) {
      misfits.add(
          new Misfit(
              "kind",
              "a g-counter only grows, so every decrement fails; a pn-counter can do both",
              false));
    }

    return misfits;
  }

  private static boolean decrements(RunSettings run) {
    boolean drawn =
        !run.replayed()
            && run.operations().isEmpty()
            && run.workload()
                .map(load -> load.mix().get(CountersService.DECREMENT))
                .filter(share -> !share.isNone())
                .isPresent();
    boolean listed =
        run.operations().stream()
            .anyMatch(planned -> planned.operation() instanceof CounterOperation.Decrement);
    return drawn || listed;
  }

  @Override
  public Recovery recovery() {
    if (log.isPresent()) {
      return log.get()
          .recovery()
          .restingWithin(config.electionTimeout().max().multipliedBy(ELECTIONS));
    }
    Duration sync = Duration.ofMillis(1);
    Duration bound =
        config.clientRetry().multipliedBy((long) WAITS * (servers.size() + 1)).plusSeconds(1);
    Duration rest =
        config.kind().gossips()
            ? config.round().multipliedBy(GossipSettings.roundsToSpread(servers.size()))
            : Duration.ZERO;
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(sync),
        bound,
        sync,
        Duration.ZERO,
        1,
        Optional.empty(),
        rest.plusSeconds(1));
  }
}
