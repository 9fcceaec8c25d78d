package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContractCheckerTest {
  private record NodeWithoutView() implements Node<Stage.Message> {
    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Stage.Message message) {}

    @Override
    public Record view() {
      throw new IllegalStateException("no view");
    }
  }

  private record WithoutViews(Stage delegate) implements ForwardingDeployment<Stage.Message> {
    @Override
    public Node<Stage.Message> node(Context<Stage.Message> context) {
      return new NodeWithoutView();
    }
  }

  @Test
  void aViewThatThrowsIsAViolationAlthoughNoEventAsksForIt() {
    GuardedDeployment<Stage.Message> guarded =
        new GuardedDeployment<>(
            new WithoutViews(new Stage()),
            getClass().getClassLoader(),
            List.of(NodeId.of("n1")),
            type -> ThreadConfinementGuard.NONE,
            new ContractViolations(),
            /* multiplexes= */ false,
            settings -> {});

    RunResult result =
        new Simulation(guarded, new Runs().nodes(1).settings(), Options.DEFAULT).run();

    assertThat(result.violations())
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("NodeWithoutView.view() threw", "no view");
  }
}
