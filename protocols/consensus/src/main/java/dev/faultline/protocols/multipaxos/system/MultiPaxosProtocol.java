package dev.faultline.protocols.multipaxos.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.consensus.common.WipedServerCollector;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.multipaxos.FlawTrackingMultiPaxosRules;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import dev.faultline.protocols.multipaxos.flawed.MultiPaxosFlaw;
import dev.faultline.protocols.replicated.ElectionUpgradeValidator;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The entry point of the protocol {@code multi-paxos}. */
@BuiltInProtocol("multi-paxos")
public final class MultiPaxosProtocol extends DeclaredProtocol<MultiPaxosConfig>
    implements Protocol<MultiPaxosConfig>, ModelScope.General {
  /** Creates the protocol; it has no state. */
  public MultiPaxosProtocol() {
    super(
        ProtocolSpec.named(
                "multi-paxos",
                "A sequence of Paxos decisions under a stable leader, and a key-value store on top"
                    + " (Lamport, Paxos Made Simple, 2001, section 3).")
            .services(MultiPaxosDeployment.KV, MultiPaxosDeployment.REGISTER)
            .flaws(MultiPaxosFlaw.values(), MultiPaxosFlaw::flaw, MultiPaxosFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Multi-Paxos with a stable leader",
        List.of(
            "phase 1 for all slots",
            "any quorum system",
            "snapshots",
            "reconfiguration",
            "client sessions",
            "reads by read index or lease"),
        List.of(
            "the sizes of messages and snapshots",
            "the storage engine and its compaction",
            "fast and leaderless variants, such as Fast Paxos and EPaxos",
            "Byzantine servers"));
  }

  @Override
  public MultiPaxosConfig defaults() {
    return MultiPaxosConfig.DEFAULT;
  }

  @Override
  public MultiPaxosConfig defaults(Duration roundTrip) {
    return MultiPaxosConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(MultiPaxosConfig config, RunSettings run) {
    return Stream.of(
            InactiveSetting.unless(
                config.snapshotEvery() > 0, "snapshotEvery above 0", "snapshotChunk"),
            InactiveSetting.unless(config.reads() == ReadMode.LEASE, "reads: lease", "clockError"))
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return List.of(WipedServerCollector.WIPED_SERVER);
  }

  @Override
  public void check(MultiPaxosConfig config) {
    config.check();
  }

  @Override
  public ReplicatedLog<MultiPaxosMessage> deploy(
      MultiPaxosConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, MultiPaxosRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      MultiPaxosConfig config, List<NodeId> nodes, Consumer<String> differs) {
    FlawedVariants<MultiPaxosRules> variants = variants(MultiPaxosRules.class, differs);
    return Optional.of(deploy(config, nodes, new FlawTrackingMultiPaxosRules(variants)));
  }

  private static ReplicatedLog<MultiPaxosMessage> deploy(
      MultiPaxosConfig config, List<NodeId> nodes, MultiPaxosRules rules) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("multi-paxos needs at least one node");
    }
    return new MultiPaxosDeployment(config, nodes, config.quorum().over(nodes), rules);
  }

  @Override
  public void checkUpgrade(MultiPaxosConfig config, MultiPaxosConfig upgraded) {
    config.quorum().requireKept(upgraded.quorum());
    if (config.window() != upgraded.window()) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'window', because servers would disagree on the membership of a slot; got "
              + config.window()
              + " and "
              + upgraded.window());
    }
    ElectionUpgradeValidator.check(config.elections(), upgraded.elections());
  }
}
