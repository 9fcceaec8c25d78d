package dev.faultline.protocols.timedlock;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.exclusion.Holder;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.Resource;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Lock servers and resources. What it promises holds only while holders and their writes are
 * prompt.
 */
final class TimedLockDeployment implements Deployment<TimedLockMessage> {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  /**
   * Servers stay away for one, and each request that faults held back takes the lock for another.
   */
  private static final int LEASES = 50;

  /** So many attempts are left to each client, where they get into each other's way. */
  private static final int ATTEMPTS = 20;

  private final String name;
  private final Keeping keeping;
  private final TimedLockConfig config;
  private final TimedLockRules rules;
  private final List<NodeId> servers;
  private final List<NodeId> resources;

  /** Where locks are kept. */
  enum Keeping {
    /** In the memories of all servers, of which a majority counts. */
    MEMORIES,
    /** Each in a file on one of the servers. */
    FILES
  }

  TimedLockDeployment(
      String name,
      Keeping keeping,
      TimedLockConfig config,
      List<NodeId> nodes,
      TimedLockRules rules) {
    this.name = name;
    this.keeping = keeping;
    this.config = config;
    this.rules = rules;
    this.resources = Resource.TIER.among(nodes);
    this.servers = Tier.SERVERS.among(nodes);
  }

  @Override
  public Node<TimedLockMessage> node(Context<TimedLockMessage> context) {
    if (resources.contains(context.self())) {
      return new InnerNode<>(
          new Resource(context.embed(OfResource::new), Fence.NONE), ResourceMessage.class);
    }
    return switch (keeping) {
      case MEMORIES -> new MemoryServer(context, rules, config.lease());
      case FILES ->
          new DurableNode<>(
              context,
              new FileServer(context, rules, config.lease()),
              TimedLockFact.FoundDamage::new) {};
    };
  }

  @Override
  public Client<TimedLockMessage, ?, ?> client(String service, Context<TimedLockMessage> context) {
    return new Holder<>(
        context.embed(OfResource::new),
        new MajorityLocker(context, config, this::serversOf),
        resources,
        config.clientRetry());
  }

  private List<NodeId> serversOf(String lock) {
    return switch (keeping) {
      case MEMORIES -> servers;
      case FILES -> List.of(Holder.inChargeOf(lock, servers));
    };
  }

  @Override
  public List<Invariant> invariants() {
    int needed = keeping == Keeping.MEMORIES ? servers.size() / 2 + 1 : 1;
    return TimedLockInvariants.of(name, servers, needed, config.lease());
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        MutualExclusion.written(name),
        new Sign<>(name + "/ran-out", TimedLockFact.LockRanOut.class));
  }

  @Override
  public boolean spreadsWork() {
    return false;
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    groups.put(Tier.SERVERS.name(), servers);
    groups.put(Resource.TIER.name(), resources);
    return groups;
  }

  @Override
  public boolean mayLead(NodeId server) {
    return false;
  }

  /** The time in a file is the wall clock's. */
  @Override
  public FaultBudget budget() {
    TimingAssumption prompt = TimingAssumption.NONE.pausesWithin(config.bound());
    return switch (keeping) {
      case MEMORIES -> budget((servers.size() - 1) / 2, prompt);
      case FILES -> budget(0, prompt.withoutClockJumps());
    };
  }

  /** What is late on its way to a lock server costs validity; only a late write does harm. */
  @Override
  public FaultBudget budget(String group) {
    return group.equals(Resource.TIER.name())
        ? budget(0, TimingAssumption.NONE.messagesWithin(config.bound()))
        : budget();
  }

  private static FaultBudget budget(int stopped, TimingAssumption timing) {
    return new FaultBudget(
        stopped, 0, new ClockAssumption.Rates(TimedLockConfig.clockError()), false, timing);
  }

  @Override
  public List<Timeout> timeouts() {
    int needed = keeping == Keeping.MEMORIES ? servers.size() / 2 + 1 : 1;
    return List.of(
        new Timeout(
            "clientRetry",
            config.clientRetry(),
            Timeout.Waiting.CLIENTS,
            needed,
            "attempts end before a lock can be given"),
        new Timeout(
            "lease",
            config.lease(),
            Timeout.Waiting.CLIENTS,
            needed,
            "locks run out before their holders hear of them"));
  }

  @Override
  public List<Misfit> misfits(RunSettings run) {
    double share = run.replayed() ? 0 : LongWorkShare.of(run, config.validity());
    if (share < LongWorkShare.NOTABLE) {
      return List.of();
    }
    String work =
        (share < 0.01 ? "some" : Math.round(100 * share) + "%")
            + " of the holds have work of "
            + Durations.format(config.validity())
            + " or more, three quarters of the lease";
    return List.of(
        new Misfit(
            "lease",
            work
                + (config.beginsLongWork()
                    ? "; " + name + " relies on holders that finish within it"
                    : ", and fail without beginning it; raise lease, or set longWork: begin to see two holders"),
            /* refused= */ false));
  }

  @Override
  public Recovery recovery() {
    Duration attempt = config.clientRetry().plus(config.backOff().max());
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(LATENCY),
        config.lease().multipliedBy(LEASES),
        Duration.ZERO,
        attempt.multipliedBy(ATTEMPTS),
        servers.size() + resources.size() - budget().stopped(),
        Optional.empty());
  }
}
