package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.balancer.RequestsService.Request;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BalancerAttemptTransportTest {
  /**
   * A client whose requests are 100ms of work each, and wait for as long as their operation says.
   */
  private static final class Waits extends SteppedSimulationFixture<Waits>
      implements Deployment<BalancerMessage> {
    private final List<String> endings = new ArrayList<>();

    Waits() {
      super(RequestsService.NAME, 1);
    }

    @Override
    protected Deployment<?> system() {
      return this;
    }

    @Override
    public List<Invariant> invariants() {
      return List.of();
    }

    @Override
    public Node<BalancerMessage> node(Context<BalancerMessage> context) {
      return new ServerNode(
          context,
          new Route(
              servers(),
              StandardPolicy.RANDOM,
              BalancerConfig.DEFAULT,
              new BalancerRules(),
              List.of()));
    }

    @Override
    public Client<BalancerMessage, Request, Status> client(
        String service, Context<BalancerMessage> context) {
      BalancerAttemptTransport transport =
          new BalancerAttemptTransport(
              context,
              new Route(
                  servers(),
                  StandardPolicy.RANDOM,
                  BalancerConfig.DEFAULT,
                  new BalancerRules(),
                  List.of()),
              CallSettings.ONCE);
      return new Client<>() {
        @Override
        public void start() {}

        @Override
        public void invoke(Request request, Consumer<Outcome<Status>> done) {
          transport
              .sender()
              .dispatch(
                  new RequestPayload(
                      new RequestId(context.self(), 0, 1),
                      100_000_000,
                      0,
                      Priority.NORMAL,
                      Sizes.NONE),
                  0,
                  request.work().toNanos(),
                  null,
                  answer -> endings.add(answer.status() + " at " + millis()));
          done.accept(new Outcome.Ok<>(Status.OK)); // so that the next may begin
        }

        @Override
        public void receive(NodeId from, BalancerMessage message) {
          transport.receive(from, message);
        }

        @Override
        public Record view() {
          return transport.view();
        }
      };
    }

    Waits until(long fromMillis, long deadlineMillis) {
      return at(
          (double) fromMillis, "c1", new Request(Duration.ofMillis(deadlineMillis - fromMillis)));
    }
  }

  @Test
  void eachRequestEndsOnceByItsOwnDeadlineInWhateverOrderTheyCome() {
    Waits story =
        new Waits()
            .until(1, 120)
            .until(2, 150)
            .until(3, 20)
            .until(4, 130)
            .until(5, 900)
            .begin()
            .runFor(1000);

    assertThat(story.endings)
        .containsExactly(
            "TIMED_OUT at 20", "OK at 103", "TIMED_OUT at 130", "TIMED_OUT at 150", "OK at 503");
  }

  @Test
  void deadlinesFarOutOfOrderAreKeptToo() {
    Waits story = new Waits();
    for (int i = 1; i <= 40; i++) {
      story.until(i, 9000);
    }

    story.until(50, 70).until(51, 5000).begin().runFor(10_000);

    assertThat(story.endings).hasSize(42).startsWith("TIMED_OUT at 70").endsWith("OK at 4203");
  }

  @Test
  void anAnswerForAnEarlierLifeEndsNothing() {
    Waits story =
        new Waits()
            .until(1, 500)
            .until(50, 500)
            .begin()
            .runFor(10)
            .crash("c1")
            .restart("c1")
            .runFor(1000);

    assertThat(story.endings).containsExactly("OK at 203");
  }
}
