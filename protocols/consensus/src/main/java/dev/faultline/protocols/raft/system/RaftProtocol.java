package dev.faultline.protocols.raft.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.consensus.common.WipedServerCollector;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.raft.FlawTrackingRaftRules;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.flawed.RaftFlaw;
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
import org.apiguardian.api.API;

/** The entry point of the protocol {@code raft}. */
@API(status = API.Status.STABLE)
@BuiltInProtocol("raft")
public final class RaftProtocol extends DeclaredProtocol<RaftConfig>
    implements Protocol<RaftConfig>, ModelScope.General {
  /** Creates the protocol; it has no state. */
  public RaftProtocol() {
    super(
        ProtocolSpec.named(
                "raft",
                "A replicated log with an elected leader, and a key-value store on top (Ongaro and"
                    + " Ousterhout, USENIX ATC 2014).")
            .services(RaftDeployment.KV, RaftDeployment.REGISTER)
            .flaws(RaftFlaw.values(), RaftFlaw::flaw, RaftFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Raft as in Ongaro's dissertation",
        List.of(
            "elections, pre-vote and leadership transfer",
            "log replication and snapshots",
            "membership changes and learners",
            "client sessions",
            "reads by read index or lease"),
        List.of(
            "the sizes of messages and snapshots",
            "the storage engine and its compaction",
            "forwarding of writes by followers",
            "watches and leases of keys",
            "several Raft groups",
            "witnesses",
            "Byzantine servers"));
  }

  @Override
  public RaftConfig defaults() {
    return RaftConfig.DEFAULT;
  }

  @Override
  public RaftConfig defaults(Duration roundTrip) {
    return RaftConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(RaftConfig config, RunSettings run) {
    return Stream.of(
            InactiveSetting.unless(
                config.snapshotEvery() > 0,
                "snapshotEvery above 0",
                "snapshotChunk",
                "R16",
                "R19",
                "R20",
                "R21",
                "R23",
                "R39"),
            InactiveSetting.unless(
                config.reads() == ReadMode.LEASE,
                "reads: lease",
                "clockError",
                "R27",
                "R28",
                "R29"),
            InactiveSetting.unless(config.followerReads(), "followerReads: true", "R25"),
            InactiveSetting.unless(
                config.elections().heedsLeader(),
                "preVote: true, checkQuorum: true or reads: lease",
                "R32"),
            InactiveSetting.unless(config.checkQuorum(), "checkQuorum: true", "R33"))
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return List.of(WipedServerCollector.WIPED_SERVER);
  }

  @Override
  public void check(RaftConfig config) {
    config.check();
  }

  @Override
  public ReplicatedLog<RaftMessage> deploy(
      RaftConfig config, List<NodeId> nodes, Optional<String> flaw) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("raft needs at least one node");
    }
    return new RaftDeployment(config, nodes, rules(flaw, RaftRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      RaftConfig config, List<NodeId> nodes, Consumer<String> differs) {
    FlawedVariants<RaftRules> variants = variants(RaftRules.class, differs);
    return Optional.of(new RaftDeployment(config, nodes, new FlawTrackingRaftRules(variants)));
  }

  @Override
  public void checkUpgrade(RaftConfig config, RaftConfig upgraded) {
    ElectionUpgradeValidator.check(config.elections(), upgraded.elections());
  }
}
