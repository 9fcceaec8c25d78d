package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.NetworkSettings;
import dev.faultline.network.TcpSettings;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Campaigns of a user's protocol that communicates only over TCP. */
class RequiredTcpTest {
  private static final RaftProtocol RAFT = new RaftProtocol();
  private static final Protocols PROTOCOLS = Protocols.of(List.of(new RaftOverTcp()));

  private final Scenario base =
      new ScenarioLoader(PROTOCOLS).parse("system: { protocol: over-tcp }", "base", List.of());

  @Test
  void aScenarioGetsTcpWithoutStatingIt() {
    assertThat(base.network().tcp()).contains(TcpSettings.DEFAULT);
  }

  @Test
  void everySeedDrawsItsOwnNetworkWithTcp() {
    Swarm swarm = new Swarm(PROTOCOLS);

    assertThat(LongStream.rangeClosed(1, 30).mapToObj(seed -> swarm.draw(base, seed).network()))
        .allMatch(network -> network.tcp().isPresent())
        .doesNotContain(base.network());
  }

  @Test
  void aLimitOnDuplicatesDoesNotTurnTcpOff() {
    Scenario withDuplicates =
        new ScenarioLoader(PROTOCOLS)
            .parse("system: { protocol: over-tcp }\nfuzz: { duplicate: 5% }", "base", List.of());

    assertThat(new Swarm(PROTOCOLS).draw(withDuplicates, 1).network())
        .matches(network -> network.tcp().isPresent())
        .isNotEqualTo(withDuplicates.network());
  }

  @Test
  void aCampaignSaysThatTcpOverridesDuplicatesAndOrder() {
    String text = "system: { protocol: %s }\nfuzz: { duplicate: 5%%, fifo: false }";
    Protocols both = Protocols.of(List.of(new RaftOverTcp(), RAFT));
    ScenarioLoader loader = new ScenarioLoader(both);

    assertThat(new Swarm(both).neverDrawn(loader.parse(text.formatted("over-tcp"), "a", List.of())))
        .satisfiesExactly(
            note -> assertThat(note).startsWith("fuzz.duplicate has no effect"),
            note -> assertThat(note).startsWith("fuzz.fifo has no effect"));
    assertThat(new Swarm(both).neverDrawn(loader.parse(text.formatted("raft"), "b", List.of())))
        .isEmpty();
  }

  @Test
  void aSimulationThatIsBuiltDirectlyUsesTcpToo() {
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS)
            .parse("system: { protocol: over-tcp }\nnetwork: { loss: 20% }", "lossy", List.of())
            .prepare(PROTOCOLS);
    RunSettings withoutTcp =
        run.settings().with(NetworkSettings.of(run.settings().network().link()));

    assertThat(new Simulation(run.deployment(), withoutTcp, Options.DEFAULT).run().fingerprint())
        .isEqualTo(
            new Simulation(run.deployment(), run.settings(), Options.DEFAULT).run().fingerprint())
        .isNotEqualTo(
            new Simulation(
                    RAFT.deploy(RAFT.defaults(), withoutTcp.nodes(), Optional.empty()),
                    withoutTcp,
                    Options.DEFAULT)
                .run()
                .fingerprint());
  }

  private record OverTcp<M>(Deployment<M> delegate)
      implements ForwardingDeployment<M>, RunRequirements {
    @Override
    public boolean needsTcp() {
      return true;
    }
  }

  private static final class RaftOverTcp implements Protocol<RaftConfig> {
    @Override
    public String name() {
      return "over-tcp";
    }

    @Override
    public String about() {
      return "Raft over TCP.";
    }

    @Override
    public RaftConfig defaults() {
      return RAFT.defaults();
    }

    @Override
    public List<String> services() {
      return RAFT.services();
    }

    @Override
    public Deployment<?> deploy(RaftConfig config, List<NodeId> nodes, Optional<String> flaw) {
      return new OverTcp<>(RAFT.deploy(config, nodes, flaw));
    }
  }
}
