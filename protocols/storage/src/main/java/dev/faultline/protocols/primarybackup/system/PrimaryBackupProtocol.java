package dev.faultline.protocols.primarybackup.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.primarybackup.FlawTrackingPrimaryBackupRules;
import dev.faultline.protocols.primarybackup.Layout;
import dev.faultline.protocols.primarybackup.Mode;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupRules;
import dev.faultline.protocols.primarybackup.Setup;
import dev.faultline.protocols.primarybackup.flawed.PrimaryBackupFlaw;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The protocol {@code primary-backup}: a key-value store with failover decided by monitors. */
@BuiltInProtocol(PrimaryBackupProtocol.NAME)
public final class PrimaryBackupProtocol extends DeclaredProtocol<PrimaryBackupConfig>
    implements Protocol<PrimaryBackupConfig> {
  static final String NAME = "primary-backup";
  private static final Tier MONITORS = new Tier("monitors", 'm', 3, 1);

  public PrimaryBackupProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Groups of a primary and its backups, with synchronous, semi-synchronous or asynchronous replication; a majority of monitors decides on failover (after PacificA).")
            .services("kv")
            .tiers(Tier.SERVERS, MONITORS)
            .flaws(PrimaryBackupFlaw.values(), PrimaryBackupFlaw::flaw, PrimaryBackupFlaw::rules));
  }

  @Override
  public PrimaryBackupConfig defaults() {
    return PrimaryBackupConfig.DEFAULT;
  }

  @Override
  public PrimaryBackupConfig defaults(Duration roundTrip) {
    return PrimaryBackupConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(PrimaryBackupConfig config, RunSettings run) {
    return Stream.of(
            unless(config.hasLeases(), "mode: asynchronous", "lease", "A01"),
            unless(config.detector() == PrimaryBackupConfig.Detector.PHI, "detector: phi", "phi"),
            unless(config.failback().enabled(), "failback.enabled: true", "failback.after"),
            unless(
                config.mode() == Mode.SEMI_SYNCHRONOUS,
                "mode: semi-synchronous",
                "acknowledgements"),
            unless(run.network().hasBandwidth(), "a bandwidth in network", "writeBytes"))
        .flatMap(each -> each)
        .toList();
  }

  /**
   * Lengthens the default failure timeout and lease if they are too short for the heartbeat
   * interval. Monitors wait 5/4 of a lease, so a lease of 4/5 of the failure timeout delays no
   * failover.
   */
  @Override
  public PrimaryBackupConfig adaptDefaults(PrimaryBackupConfig config, Set<String> stated) {
    Duration least = config.heartbeat().multipliedBy(2);
    PrimaryBackupConfig adapted =
        Waits.lengthened(
            config, "failureTimeout", stated, least, config.heartbeat().multipliedBy(5));
    Duration lease =
        Collections.max(List.of(least, adapted.failureTimeout().multipliedBy(4).dividedBy(5)));
    return config.hasLeases() ? Waits.lengthened(adapted, "lease", stated, least, lease) : adapted;
  }

  @Override
  public void check(PrimaryBackupConfig config) {
    config.requireTimeForHeartbeats();
  }

  @Override
  public void checkUpgrade(PrimaryBackupConfig config, PrimaryBackupConfig upgraded) {
    if (!fixedSettings(config).equals(fixedSettings(upgraded))) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'mode', 'acknowledgements', 'groups', 'minInSync', 'whenUnreachable' or 'lease': the guarantees depend on them");
    }
  }

  private static List<Object> fixedSettings(PrimaryBackupConfig config) {
    return List.of(
        config.mode(),
        config.acknowledgements(),
        config.groups(),
        config.minInSync(),
        config.whenUnreachable(),
        config.lease());
  }

  @Override
  public Deployment<?> deploy(
      PrimaryBackupConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, PrimaryBackupRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      PrimaryBackupConfig config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.of(
        deploy(
            config,
            nodes,
            new FlawTrackingPrimaryBackupRules(variants(PrimaryBackupRules.class, differs))));
  }

  private static Deployment<?> deploy(
      PrimaryBackupConfig config, List<NodeId> nodes, PrimaryBackupRules rules) {
    List<NodeId> monitors = MONITORS.among(nodes);
    Require.atLeast(1, "the number of monitors", monitors.size());
    List<NodeId> servers = nodes.stream().filter(node -> !monitors.contains(node)).toList();
    Layout layout = new Layout(servers, config.groups(), monitors);
    int smallest = servers.size() / config.groups();
    if (config.awaitedBackups() > 1 && config.awaitedBackups() >= smallest) {
      throw new IllegalArgumentException(
          "acknowledgements must be at most the number of backups in a group, "
              + (smallest - 1)
              + ", got "
              + config.acknowledgements());
    }
    if (config.leastInSync(smallest) > smallest) {
      throw new IllegalArgumentException(
          "minInSync must be at most the number of servers in a group, "
              + smallest
              + ", got "
              + config.leastInSync(smallest));
    }
    return new PrimaryBackupDeployment(new Setup(config, layout, rules));
  }
}
