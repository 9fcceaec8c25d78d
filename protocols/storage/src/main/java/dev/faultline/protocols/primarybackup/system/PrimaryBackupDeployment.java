package dev.faultline.protocols.primarybackup.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.DiskSettings;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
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
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/** The groups and their monitors. */
final class PrimaryBackupDeployment implements Deployment<PrimaryBackupMessage> {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  /**
   * A batch goes from a stand-in to a primary, to a backup and its disk, and back, with room to
   * spare.
   */
  private static final Duration BATCH = Duration.ofMillis(4);

  private final Setup setup;
  private final PrimaryBackupConfig config;
  private final Layout layout;
  private final int nodes;

  PrimaryBackupDeployment(Setup setup, int nodes) {
    this.setup = setup;
    config = setup.config();
    layout = setup.layout();
    this.nodes = nodes;
  }

  @Override
  public Node<PrimaryBackupMessage> node(Context<PrimaryBackupMessage> context) {
    return new PrimaryBackupNode(context, setup);
  }

  @Override
  public Client<PrimaryBackupMessage, ?, ?> client(
      String service, Context<PrimaryBackupMessage> context) {
    return new PrimaryBackupClient(context, setup);
  }

  @Override
  public boolean isLinearizable(String service) {
    return config.mode() != Mode.ASYNCHRONOUS
        && config.whenUnreachable() == PrimaryBackupConfig.Unreachable.REFUSE;
  }

  @Override
  public List<Invariant> invariants() {
    return PrimaryBackupInvariants.of(config);
  }

  @Override
  public Optional<LostWrites> lostWrites() {
    return Optional.of(PrimaryBackupInvariants.lostWrites());
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<Sometimes> sometimes() {
    String prefix = PrimaryBackupProtocol.NAME + "/";
    return List.of(
        new Sign<>(prefix + "acknowledged", true, Acknowledged.class, any -> true),
        new Sign<>(prefix + "promoted-again", false, Promoted.class, it -> it.base().index() > 0),
        new Sign<>(
            prefix + "roster-shrunk",
            false,
            InSync.class,
            it -> it.servers().size() < layout.members(it.group()).size()),
        new Sign<>(prefix + "rewound", Rewound.class));
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    layout.groups().forEach(group -> groups.put("group" + group, layout.members(group)));
    groups.put("monitors", layout.monitors());
    return groups;
  }

  @Override
  public boolean mayLead(NodeId server) {
    return layout.members(1).contains(server);
  }

  @Override
  public FaultBudget budget() {
    return stopping(spares().sum());
  }

  @Override
  public FaultBudget budget(String group) {
    return stopping(spare(Objects.requireNonNull(groups().get(group))));
  }

  private FaultBudget stopping(int servers) {
    return new FaultBudget(servers, 0, config.clocks(), false);
  }

  private IntStream spares() {
    return groups().values().stream().mapToInt(this::spare);
  }

  /**
   * One of the smallest roster has to be left, and enough servers to fill the next. A
   * semi-synchronous write may be only on the primary and the backups that it waited for.
   */
  private int spare(List<NodeId> group) {
    if (group.equals(layout.monitors())) {
      return group.size() - layout.majority();
    }
    int least = config.leastInSync(group.size());
    int spare = Math.min(least - 1, group.size() - least);
    return config.mode() == Mode.SEMI_SYNCHRONOUS
        ? Math.min(config.awaitedBackups(), spare)
        : spare;
  }

  @Override
  public List<Timeout> timeouts() {
    Timeout ofServers =
        config.hasLeases()
            ? new Timeout(
                "lease",
                config.lease(),
                Timeout.Waiting.SERVERS,
                layout.majority(),
                "leases end before a primary hears of them")
            : new Timeout(
                "silence",
                config.silence(),
                Timeout.Waiting.SERVERS,
                layout.majority(),
                "servers are suspected before they can answer");
    return List.of(ofServers, Waits.ofClients(config.clientRetry()));
  }

  /**
   * The primary is suspected; a candidacy from before lapses; the next waits for a dead backup and
   * may give way; the roster is mended. Each takes up to three silences.
   */
  @Override
  public Recovery recovery() {
    Duration bound =
        config
            .longestSilence()
            .plus(config.leaseAtMonitors())
            .plus(config.silence().multipliedBy(12))
            .plus(config.clientRetry().multipliedBy(2));
    return new Recovery(
        new Distribution.Constant(LATENCY),
        DiskSettings.DEFAULT.sync(),
        bound,
        BATCH.dividedBy(config.batch()),
        nodes - spares().min().orElseThrow());
  }
}
