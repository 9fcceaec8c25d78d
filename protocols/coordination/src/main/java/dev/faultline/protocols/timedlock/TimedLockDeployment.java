package dev.faultline.protocols.timedlock;

import static dev.faultline.simulation.Timeout.Waiting.CLIENTS;

import dev.faultline.protocols.exclusion.CriticalSectionClient;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.exclusion.FencedResourceServer;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.FaultBudget;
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

/** The lock servers and resources. Safety requires bounded pauses and bounded write delays. */
final class TimedLockDeployment implements DeclaredDeployment<TimedLockMessage> {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  /** The recovery time in leases. A restart takes one lease, as does each delayed lock request. */
  private static final int RECOVERY_LEASES = 50;

  /** The number of attempts that each client may need under contention. */
  private static final int ATTEMPTS = 20;

  private final String name;
  private final LockStorage storage;
  private final TimedLockConfig config;
  private final List<NodeId> servers;
  private final DeploymentSpec<TimedLockMessage> spec;

  enum LockStorage {
    /** In memory on all servers; a majority must grant a lock. */
    MEMORY,
    /** In one file per lock, on one of the servers. */
    FILES
  }

  TimedLockDeployment(
      String name,
      LockStorage storage,
      TimedLockConfig config,
      List<NodeId> nodes,
      TimedLockRules rules) {
    this.name = name;
    this.storage = storage;
    this.config = config;
    this.servers = Tier.SERVERS.among(nodes);
    List<NodeId> resources = FencedResourceServer.TIER.among(nodes);
    boolean redlock = storage == LockStorage.MEMORY;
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
                        ? new RedlockServer(context, rules, config.lease())
                        : new FileServer(context, rules, config))
            .role(
                FencedResourceServer.TIER.name(),
                resources,
                0,
                context ->
                    new InnerNode<>(
                        new FencedResourceServer(
                            context.embed(OfResource::new), Fence.NONE, compactEvery),
                        ResourceMessage.class))
            .standalone(servers)
            .standalone(resources)
            .client(context ->
                new CriticalSectionClient<>(
                    context.embed(OfResource::new),
                    new MajorityLockAcquirer(context, config, this::serversOf),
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
                        "attempts time out before a lock can be granted"),
                    new Timeout(
                        "lease",
                        config.lease(),
                        CLIENTS,
                        quorum,
                        "locks expire before their grants reach the holders")));
  }

  @Override
  public DeploymentSpec<TimedLockMessage> spec() {
    return spec;
  }

  private List<NodeId> serversOf(String lock) {
    return switch (storage) {
      case MEMORY -> servers;
      case FILES -> List.of(CriticalSectionClient.inChargeOf(lock, servers));
    };
  }

  /**
   * Returns the tolerated faults, which include only short pauses. File locks also tolerate no
   * clock jumps, because their timestamps use the wall clock.
   */
  @Override
  public FaultBudget budget() {
    TimingAssumption shortPauses = TimingAssumption.NONE.pausesWithin(config.maxDelay());
    return switch (storage) {
      case MEMORY -> budget((servers.size() - 1) / 2, shortPauses);
      case FILES -> budget(0, shortPauses.withoutClockJumps());
    };
  }

  /**
   * Returns the tolerated faults for a group of servers. Message delay is bounded only for
   * resources, because a late lock request just shortens the time for which the lock is valid.
   */
  @Override
  public FaultBudget budget(String group) {
    return group.equals(FencedResourceServer.TIER.name())
        ? budget(0, TimingAssumption.NONE.messagesWithin(config.maxDelay()))
        : budget();
  }

  private static FaultBudget budget(int stopped, TimingAssumption timing) {
    return new FaultBudget(
        stopped, 0, new ClockAssumption.Rates(TimedLockConfig.maxClockDrift()), false, timing);
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    double share = run.replayed() ? 0 : LeaseOverrunEstimator.of(run, config.validity());
    if (share < LeaseOverrunEstimator.WARNING_THRESHOLD) {
      return List.of();
    }
    String work =
        (share < 0.01 ? "some" : Math.round(100 * share) + "%")
            + " of the critical sections take "
            + Durations.format(config.validity())
            + " or more (three quarters of the lease)";
    return List.of(
        new ConfigProblem(
            "lease",
            work
                + (config.beginsLongWork()
                    ? "; " + name + " assumes that holders finish within the lease"
                    : ", and fail without starting their work; raise 'lease', or set 'longWork: begin' to run them and risk two holders at once"),
            /* refused= */ false));
  }

  @Override
  public Recovery recovery() {
    Duration attempt = config.clientRetry().plus(config.backOff().max());
    return new Recovery(
        new Distribution.Constant(LATENCY),
        new Distribution.Constant(LATENCY),
        config.lease().multipliedBy(RECOVERY_LEASES),
        Duration.ZERO,
        attempt.multipliedBy(ATTEMPTS),
        spec.requiredServers(),
        Optional.empty());
  }
}
