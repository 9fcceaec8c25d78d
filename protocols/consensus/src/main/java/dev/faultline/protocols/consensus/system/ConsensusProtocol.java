package dev.faultline.protocols.consensus.system;

import dev.faultline.protocols.consensus.ConsensusConfig;
import dev.faultline.protocols.consensus.Groups;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.flawed.PaxosFlaw;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The entry point of the protocol {@code consensus}: Paxos with hierarchical group quorums. */
@BuiltInProtocol(ConsensusProtocol.NAME)
public final class ConsensusProtocol extends DeclaredProtocol<ConsensusConfig>
    implements Protocol<ConsensusConfig> {
  static final String NAME = "consensus";

  /** The Paxos flaws that this protocol offers too; its servers use the same {@link PaxosRules}. */
  private static final List<PaxosFlaw> FLAWS =
      List.of(PaxosFlaw.P01, PaxosFlaw.P02, PaxosFlaw.P04, PaxosFlaw.P06);

  public ConsensusProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Consensus by groups: members vote inside their group, groups vote between each other,"
                    + " and most groups decide (Kumar 1991, Lamport 2001).")
            .services(ConsensusDeployment.DECISION)
            .flaws(FLAWS.toArray(PaxosFlaw[]::new), PaxosFlaw::flaw, PaxosFlaw::rules));
  }

  @Override
  public ConsensusConfig defaults() {
    return ConsensusConfig.DEFAULT;
  }

  @Override
  public ConsensusConfig defaults(Duration roundTrip) {
    return ConsensusConfig.fitting(roundTrip);
  }

  @Override
  public void check(ConsensusConfig config) {
    config.check();
  }

  @Override
  public Deployment<?> deploy(ConsensusConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, PaxosRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      ConsensusConfig config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.of(deploy(config, nodes, PaxosFlaw.comparing(FLAWS, differs)));
  }

  private static Deployment<?> deploy(
      ConsensusConfig config, List<NodeId> nodes, PaxosRules rules) {
    return new ConsensusDeployment(config, Groups.of(config.quorum(), nodes), rules);
  }

  @Override
  public void checkUpgrade(ConsensusConfig config, ConsensusConfig upgraded) {
    config.quorum().requireKept(upgraded.quorum());
  }
}
