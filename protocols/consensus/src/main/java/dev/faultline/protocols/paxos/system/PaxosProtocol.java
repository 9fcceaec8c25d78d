package dev.faultline.protocols.paxos.system;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Roles;
import dev.faultline.protocols.paxos.flawed.PaxosFlaw;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The entry point of the protocol {@code paxos}. */
@BuiltInProtocol(PaxosProtocol.NAME)
public final class PaxosProtocol extends DeclaredProtocol<PaxosConfig>
    implements Protocol<PaxosConfig>, ModelScope.General {
  static final String NAME = "paxos";

  public PaxosProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Single-decree Paxos, an instance for each key, over any quorum system (Lamport, \"Paxos"
                    + " Made Simple\", 2001).")
            .services(PaxosDeployment.DECISION)
            .flaws(PaxosFlaw.values(), PaxosFlaw::flaw, PaxosFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "single-decree Paxos",
        List.of(
            "both phases for each key",
            "separate proposers, acceptors and learners",
            "any quorum system",
            "randomized back-off"),
        List.of(
            "changing a chosen value, as in CASPaxos or Cassandra's lightweight transactions",
            "reconfiguration",
            "Fast Paxos",
            "Byzantine servers"));
  }

  @Override
  public PaxosConfig defaults() {
    return PaxosConfig.DEFAULT;
  }

  @Override
  public PaxosConfig defaults(Duration roundTrip) {
    return PaxosConfig.fitting(roundTrip);
  }

  @Override
  public Deployment<?> deploy(PaxosConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, PaxosRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      PaxosConfig config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.of(
        deploy(config, nodes, PaxosFlaw.comparing(List.of(PaxosFlaw.values()), differs)));
  }

  private static Deployment<?> deploy(PaxosConfig config, List<NodeId> nodes, PaxosRules rules) {
    return new PaxosDeployment(config, nodes.size(), Roles.of(config, nodes), rules);
  }

  @Override
  public void checkUpgrade(PaxosConfig config, PaxosConfig upgraded) {
    config.quorum().requireKept(upgraded.quorum());
    if (!config.acceptors().equals(upgraded.acceptors())) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'acceptors', because old and new quorums might not intersect");
    }
  }
}
