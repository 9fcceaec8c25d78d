package dev.faultline.protocols.primarybackup.system;

import static dev.faultline.protocols.primarybackup.system.PrimaryBackupProtocol.NAME;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.LostWrites;
import dev.faultline.disk.DiskSettings;
import dev.faultline.network.Topology;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.UnevenPlacementFinder;
import dev.faultline.protocols.primarybackup.Layout;
import dev.faultline.protocols.primarybackup.Mode;
import dev.faultline.protocols.primarybackup.PrimaryBackupClient;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.InSync;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Rewound;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupNode;
import dev.faultline.protocols.primarybackup.Setup;
import dev.faultline.protocols.primarybackup.invariants.PrimaryBackupInvariants;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The deployment of the replica groups and their monitors. */
final class PrimaryBackupDeployment implements DeclaredDeployment<PrimaryBackupMessage> {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  /** The time to deliver one batch of hints, with a backup's disk sync but no service time. */
  private static final Duration BATCH_ROUND_TRIP = Duration.ofMillis(4);

  private final PrimaryBackupConfig config;
  private final Layout layout;
  private final DeploymentSpec<PrimaryBackupMessage> spec = new DeploymentSpec<>(NAME);

  PrimaryBackupDeployment(Setup setup) {
    config = setup.config();
    layout = setup.layout();
    layout.groups().forEach(group -> addRole("group" + group, layout.members(group), setup));
    addRole("monitors", layout.monitors(), setup);
    spec.client(context -> new PrimaryBackupClient(context, setup))
        .leaders(layout.members(1))
        .clocks(config.clocks())
        .invariants(() -> PrimaryBackupInvariants.of(config))
        .mustSee("acknowledged", Acknowledged.class)
        .goal(() ->
            new FactCoverageGoal<>(
                NAME + "/promoted-again", false, Promoted.class, it -> it.base().index() > 0))
        .goal(() ->
            new FactCoverageGoal<>(NAME + "/roster-shrunk", false, InSync.class, this::hasShrunk))
        .maySee("rewound", Rewound.class);
  }

  private void addRole(String name, List<NodeId> nodes, Setup setup) {
    spec.role(name, nodes, mayStop(nodes), context -> new PrimaryBackupNode(context, setup));
  }

  private boolean hasShrunk(InSync roster) {
    return roster.servers().size() < layout.members(roster.group()).size();
  }

  @Override
  public DeploymentSpec<PrimaryBackupMessage> spec() {
    return spec;
  }

  /**
   * The other configurations guarantee no model, not even eventual consistency: an asynchronous
   * failover loses acknowledged writes, and a fallback server may answer a write that the primary
   * has already executed.
   */
  @Override
  public boolean isLinearizable(String service) {
    return config.mode() != Mode.ASYNCHRONOUS
        && config.whenUnreachable() == PrimaryBackupConfig.Unreachable.REFUSE;
  }

  @Override
  public Optional<LostWrites> lostWrites() {
    return Optional.of(PrimaryBackupInvariants.lostWrites());
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  /**
   * Returns how many nodes of a group may be down. One server of the smallest allowed roster must
   * stay up, and enough servers to form the next roster. Semi-synchronous mode has a further limit,
   * because a write may be only on the primary and the backups that it waited for.
   */
  private int mayStop(List<NodeId> group) {
    if (group.equals(layout.monitors())) {
      return group.size() - layout.majority();
    }
    int minInSync = config.leastInSync(group.size());
    int tolerated = Math.min(minInSync - 1, group.size() - minInSync);
    return config.mode() == Mode.SEMI_SYNCHRONOUS
        ? Math.min(config.awaitedBackups(), tolerated)
        : tolerated;
  }

  @Override
  public List<Timeout> timeouts() {
    Timeout ofServers =
        config.hasLeases()
            ? monitorTimeout(
                "lease", config.lease(), "leases expire before their grants reach the primary")
            : monitorTimeout(
                "failureTimeout",
                config.failureTimeout(),
                "servers are suspected before they can answer");
    return List.of(ofServers, Waits.ofClients(config.clientRetry()));
  }

  private Timeout monitorTimeout(String setting, Duration wait, String otherwise) {
    return new Timeout(setting, wait, Timeout.Waiting.SERVERS, layout.majority(), otherwise);
  }

  /**
   * Returns the recovery phase. Its time limit allows for suspecting the primary, for an earlier
   * candidacy to time out, for the next candidate to wait for a dead backup and then yield, and for
   * repairing the roster. Each takes up to three failure timeouts.
   */
  @Override
  public Recovery recovery() {
    Collection<List<NodeId>> groups = groups().values();
    int nodes = groups.stream().mapToInt(List::size).sum();
    Duration bound =
        config
            .longestSilence()
            .plus(config.leaseAtMonitors())
            .plus(config.failureTimeout().multipliedBy(12))
            .plus(config.clientRetry().multipliedBy(2));
    return new Recovery(
        new Distribution.Constant(LATENCY),
        DiskSettings.DEFAULT.sync(),
        bound,
        BATCH_ROUND_TRIP.dividedBy(config.batch()),
        nodes - groups.stream().mapToInt(this::mayStop).min().orElseThrow());
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return layout.groups().mapToObj(layout::members).toList();
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    UnevenPlacementFinder uneven =
        new UnevenPlacementFinder(Tier.SERVERS.among(run.nodes()), run.placement().sites());
    return layout
        .groups()
        .boxed()
        .filter(group -> config.groups() > 1)
        .flatMap(group ->
            uneven
                .describe(layout.members(group))
                .map(excess -> "group" + group + " has " + excess)
                .stream())
        .limit(1)
        .map(problem ->
            new ConfigProblem(
                "groups",
                problem
                    + "; groups take the servers in order, so put consecutive servers in different failure domains",
                false))
        .toList();
  }
}
