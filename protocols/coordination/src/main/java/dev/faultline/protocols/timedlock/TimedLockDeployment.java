package dev.faultline.protocols.timedlock;

import static dev.faultline.simulation.Timeout.Waiting.CLIENTS;

import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.exclusion.Holder;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.Resource;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Lock servers and resources. What it promises holds only while holders and their writes are
 * prompt.
 */
final class TimedLockDeployment implements DeclaredDeployment<TimedLockMessage> {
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
  private final List<NodeId> servers;
  private final DeploymentSpec<TimedLockMessage> spec;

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
    this.servers = Tier.SERVERS.among(nodes);
    List<NodeId> resources = Resource.TIER.among(nodes);
    boolean redlock = keeping == Keeping.MEMORIES;
    int quorum = redlock ? servers.size() / 2 + 1 : 1;
    int compactEvery = config.compactEvery().orElse(0);
    Duration retry = config.clientRetry();
    this.spec =
        new DeploymentSpec<TimedLockMessage>(name)
            .role(
                Tier.SERVERS.name(),
                servers,
                redlock ? servers.size() - quorum : 0,
                context ->
                    redlock
                        ? new MemoryServer(context, rules, config.lease())
                        : new FileServer(context, rules, config))
            .role(
                Resource.TIER.name(),
                resources,
                0,
                context ->
                    new InnerNode<>(
                        new Resource(context.embed(OfResource::new), Fence.NONE, compactEvery),
                        ResourceMessage.class))
            .client(context ->
                new Holder<>(
                    context.embed(OfResource::new),
                    new MajorityLocker(context, config, this::serversOf),
                    resources,
                    retry))
            .leaders(List.of())
            .contended()
            .invariants(() -> TimedLockInvariants.of(name, servers, quorum, config.lease()))
            .goal(() -> MutualExclusion.written(name))
            .maySee("ran-out", TimedLockFact.LockRanOut.class)
            .timeouts(
                List.of(
                    new Timeout(
                        "clientRetry",
                        retry,
                        CLIENTS,
                        quorum,
                        "attempts end before a lock can be given"),
                    new Timeout(
                        "lease",
                        config.lease(),
                        CLIENTS,
                        quorum,
                        "locks run out before their holders hear of them")));
  }

  @Override
  public DeploymentSpec<TimedLockMessage> spec() {
    return spec;
  }

  private List<NodeId> serversOf(String lock) {
    return switch (keeping) {
      case MEMORIES -> servers;
      case FILES -> List.of(Holder.inChargeOf(lock, servers));
    };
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
        spec.requiredServers(),
        Optional.empty());
  }
}
