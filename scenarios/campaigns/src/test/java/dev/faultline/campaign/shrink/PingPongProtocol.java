package dev.faultline.campaign.shrink;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Two servers pass a counter back and forth, and one throws at 0. The seed draws its start. */
record PingPongProtocol() implements Protocol<PingPongProtocol.Config> {
  static final Protocols PROTOCOLS = Protocols.of(List.of(new PingPongProtocol()));

  public record Config() {}

  record Counter(int left) {}

  private record Cluster(DeploymentSpec<Counter> spec) implements DeclaredDeployment<Counter> {}

  private record Server(Context<Counter> context) implements Node<Counter> {
    @Override
    public void start() {
      if (context.self().name().equals("n1")) {
        context.send(NodeId.of("n2"), new Counter(context.random().nextInt(12)));
      }
    }

    @Override
    public void receive(NodeId from, Counter counter) {
      if (counter.left() == 0) {
        throw new IllegalStateException("the counter ran out");
      }
      context.send(from, new Counter(counter.left() - 1));
    }
  }

  static ScenarioWithResult run(long seed) {
    Scenario scenario =
        new ScenarioLoader(PROTOCOLS)
            .parse("{ duration: 1s, system: { protocol: ping-pong, nodes: 2 } }", "test", List.of())
            .withSeed(seed);
    return new ScenarioWithResult(scenario, new SeedRunner(PROTOCOLS).run(scenario).result());
  }

  @Override
  public String name() {
    return "ping-pong";
  }

  @Override
  public String about() {
    return "A protocol for a test.";
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public List<String> services() {
    return List.of();
  }

  @Override
  public Deployment<Counter> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Cluster(new DeploymentSpec<Counter>(name()).role("servers", nodes, 0, Server::new));
  }
}
