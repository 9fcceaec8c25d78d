package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Sometimes;
import dev.faultline.node.Node;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeclarationsTest {
  private static final List<NodeId> NODES = Tier.SERVERS.numbered(5);

  private record Config() {}

  private record Version(long value) implements Fact {}

  private record Cluster(DeploymentSpec<String> spec) implements DeclaredDeployment<String> {}

  private record Named(String name) implements Node<String> {
    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, String message) {}

    @Override
    public Record view() {
      return this;
    }
  }

  private static final class Example extends DeclaredProtocol<Config> {
    Example() {
      super(ProtocolSpec.named("example", "").flaw(new Flaw("X1", "", ""), () -> "flawed"));
    }

    @Override
    public Config defaults() {
      return new Config();
    }

    @Override
    public Cluster deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      String rules = rules(flaw, () -> "correct");
      return new Cluster(
          new DeploymentSpec<String>(name())
              .role("voters", nodes.subList(0, 3), 1, context -> new Named(rules))
              .role("workers", nodes.subList(3, 5), 2, context -> new Named("worker"))
              .neverDecreases("grows", Version.class, Version::value)
              .mustSee("written", Version.class));
    }
  }

  private static Cluster deploy(Optional<String> flaw) {
    return new Example().deploy(new Config(), NODES, flaw);
  }

  @Test
  void rolesGiveProgramsGroupsAndBudgets() {
    Cluster cluster = deploy(Optional.empty());

    assertThat(cluster.node(new FakeContext<>("n4"))).isEqualTo(new Named("worker"));
    assertThat(cluster.node(new FakeContext<>("n6"))).isEqualTo(new Named("correct"));
    assertThat(cluster.groups().keySet()).containsExactly("voters", "workers");
    assertThat(cluster.budget().stopped()).isEqualTo(3);
    assertThat(cluster.budget("voters").stopped()).isEqualTo(1);
    assertThat(cluster.recovery().core()).isEqualTo(2);
    assertThat(cluster.sometimes()).map(Sometimes::name).containsExactly("example/written");
  }

  @Test
  void mustSeeDeclaresARequiredGoalAndMaySeeAnOptionalOne() {
    Cluster cluster =
        new Cluster(
            new DeploymentSpec<String>("example")
                .mustSee("written", Version.class)
                .maySee("rewritten", Version.class));

    assertThat(cluster.sometimes()).map(Sometimes::required).containsExactly(true, false);
  }

  @Test
  void aFlawSelectsItsRules() {
    assertThat(deploy(Optional.of("X1")).node(new FakeContext<>("n1")))
        .isEqualTo(new Named("flawed"));
    assertThatThrownBy(() -> deploy(Optional.of("X2")))
        .hasMessage("example has no flaw 'X2', only [X1]");
  }

  @Test
  void eachRunGetsAFreshInvariantThatComparesPerNode() {
    Cluster cluster = deploy(Optional.empty());
    Version low = new Version(1);
    Version high = new Version(2);

    new InvariantHarness(cluster.invariants().getFirst())
        .sees("n1", high, high)
        .sees("n2", low)
        .findsNothing();
    new InvariantHarness(cluster.invariants().getFirst())
        .sees("n1", low, high, low)
        .finds(
            "the value that n1 reports went back from 2 to 1, but it must never decrease",
            high,
            low);
  }
}
