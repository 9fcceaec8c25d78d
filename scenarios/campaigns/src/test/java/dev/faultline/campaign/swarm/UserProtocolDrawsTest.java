package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** What a user's protocol contributes to a seed is validated as the loader would. */
class UserProtocolDrawsTest {
  record Config(@About("How long a lease lasts.") Duration lease) implements RandomizableConfig {
    @Override
    public Config draw(List<NodeId> servers, SeededRandom random) {
      return this;
    }

    @Override
    public Duration timeScale() {
      return lease;
    }

    @Override
    public Duration maxServiceTime() {
      return Duration.ZERO;
    }

    /** Overlooks that campaigns also draw systems of fewer servers. */
    @Override
    public List<Effect> drawLongFaults(List<NodeId> servers, SeededRandom random) {
      return List.of(new Effect.Pause(new Target.Named(List.of(NodeId.of("n5")))));
    }
  }

  record Nothing() {}

  record Servers(DeploymentSpec<Nothing> spec) implements DeclaredDeployment<Nothing> {}

  private record Server(Context<Nothing> context) implements Node<Nothing> {
    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Nothing message) {}

    @Override
    public Record view() {
      return new Nothing();
    }
  }

  private static final class Idle extends DeclaredProtocol<Config> {
    Idle() {
      super(ProtocolSpec.named("idle", "Does nothing."));
    }

    @Override
    public Config defaults() {
      return new Config(Duration.ofMillis(100));
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      return new Servers(new DeploymentSpec<Nothing>(name()).role("idlers", nodes, 1, Server::new));
    }
  }

  @Test
  void noSeedHasAFaultOnAServerThatItLacks() {
    Protocols protocols = Protocols.of(List.of(new Idle()));
    Scenario base =
        new ScenarioLoader(protocols)
            .parse("system: { protocol: idle, nodes: 5 }", "base", List.of());
    LongFunction<Scenario> draws = new Swarm(protocols).firstDraws(base);

    for (long seed = 1; seed <= 20; seed++) {
      assertThat(new ScenarioValidator(protocols).problem(draws.apply(seed))).isEmpty();
    }
  }
}
