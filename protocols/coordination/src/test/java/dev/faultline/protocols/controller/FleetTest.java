package dev.faultline.protocols.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Node;
import dev.faultline.protocols.controller.ControllerFact.Obeyed;
import dev.faultline.protocols.controller.ControllerMessage.EpochRefused;
import dev.faultline.protocols.controller.ControllerMessage.OrderTaken;
import dev.faultline.protocols.controller.ControllerMessage.RunRelease;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class FleetTest {
  private static final NodeId CONTROLLER = NodeId.of("m1");

  private final FakeContext<ControllerMessage> context = new FakeContext<>("w1");

  @SuppressWarnings("unchecked")
  private Node<ControllerMessage> newLife() {
    EnsembleConfig config =
        ConfigOverrides.with(EnsembleConfig.DEFAULT, "compactEvery", Optional.of(3));
    List<NodeId> nodes = List.of(NodeId.of("n1"), CONTROLLER, context.self());
    Deployment<?> system = new ControllerProtocol().deploy(config, nodes, Optional.empty());
    Node<ControllerMessage> worker = ((Deployment<ControllerMessage>) system).node(context);
    worker.start();
    return worker;
  }

  @Test
  void aWorkerRemembersTheLatestEpochAndOrder() {
    newLife().receive(CONTROLLER, new RunRelease(7, 2, "v2"));
    assertThat(context.takeSent()).as("before the order is durable").isEmpty();
    context.fakeDisk().completeSyncs();
    context.takeSent();
    Node<ControllerMessage> again = newLife();
    context.fakeDisk().completeSyncs();

    again.receive(CONTROLLER, new RunRelease(4, 9, "v9"));
    again.receive(CONTROLLER, new RunRelease(7, 1, "v1"));

    assertThat(context.takeSent())
        .map(FakeContext.Sent::message)
        .containsExactly(new EpochRefused(4), new OrderTaken(7, 1));
    assertThat(context.facts())
        .filteredOn(Obeyed.class::isInstance)
        .containsOnly(new Obeyed(7, "v2"));
  }

  @Test
  void aWorkerCompactsItsLog() {
    for (int number = 1; number <= 100; number++) {
      newLife().receive(CONTROLLER, new RunRelease(7, number, "v" + number));
      context.fakeDisk().completeSyncs();
      assertThat(context.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(3);
      assertThat(newLife().view().toString()).contains("release=v" + number + "]");
    }
  }

  @Test
  void eachWorkerGoesByTheEpochsThatItHasSeen() {
    Obeyed later = new Obeyed(7, "v2");
    Obeyed earlier = new Obeyed(4, "v1");
    new InvariantHarness(new EpochFencingInvariant())
        .sees("w1", later, later)
        .sees("w2", earlier)
        .findsNothing();
    new InvariantHarness(new EpochFencingInvariant())
        .sees("w1", later, earlier)
        .finds(
            "w1 accepted a command of controller epoch 4 after one of the newer epoch 7",
            later,
            earlier);
  }

  @Test
  void allRunWhatIsWantedAtRest() {
    EntryChanged wanted = new EntryChanged(9, FleetZnodePaths.DESIRED, "v2");
    Supplier<InvariantHarness> court =
        () ->
            new InvariantHarness(new FleetConvergenceInvariant(List.of(context.self())))
                .sees("n1", wanted, new EntryChanged(10, FleetZnodePaths.APPLIED, "1"));
    court.get().sees("w1", new Obeyed(7, "v2")).atRest().findsNothing();
    court
        .get()
        .sees("w1", new Obeyed(7, "v1"))
        .atRest()
        .finds(
            "w1 runs v1 at quiescence, but the desired version is v2", wanted, new Obeyed(7, "v1"));
    court
        .get()
        .atRest()
        .finds("w1 runs nothing at quiescence, but the desired version is v2", wanted);
  }
}
