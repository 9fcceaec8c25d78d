package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Once clients make progress, leaders have to come to rest. The faults are over after a second. */
class SettlingTest {
  private static final Duration SETTLING = Duration.ofMillis(100);

  /** A store that begins to lead again every 40 ms, so many times. */
  private record Restless(SingleKv store, int times) implements Deployment<SingleKv.Message> {
    @Override
    public Node<SingleKv.Message> node(Context<SingleKv.Message> context) {
      Node<SingleKv.Message> server = store.node(context);
      Timer unrest = context.timer("unrest", () -> leadAgain(context, times));
      return new Node<>() {
        @Override
        public void start() {
          server.start();
          unrest.restart(Duration.ofMillis(40));
        }

        @Override
        public void receive(NodeId from, SingleKv.Message message) {
          server.receive(from, message);
        }

        @Override
        public Record view() {
          return server.view();
        }
      };
    }

    private static void leadAgain(Context<SingleKv.Message> context, int left) {
      if (left > 0) {
        context.report(new SingleKv.Serving(context.nanoTime()));
        context.timer("unrest", () -> leadAgain(context, left - 1)).restart(Duration.ofMillis(40));
      }
    }

    @Override
    public Client<SingleKv.Message, ?, ?> client(
        String service, Context<SingleKv.Message> context) {
      return store.client(service, context);
    }

    @Override
    public List<Invariant> invariants() {
      return List.of();
    }

    @Override
    public FaultBudget budget() {
      return store.budget();
    }

    @Override
    public Recovery recovery() {
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)),
          new Distribution.Constant(Duration.ofMillis(1)),
          Duration.ofSeconds(1),
          Duration.ZERO,
          Duration.ZERO,
          1,
          Optional.of(SETTLING));
    }
  }

  private static RunResult run(int times) {
    Runs runs =
        new Runs()
            .lasting(Duration.ofSeconds(1))
            .workload(Runs.kv(1, Optional.of(new Rate(20))))
            .recovering(HealingPolicy.CORE);
    return new Simulation(new Restless(new SingleKv(), times), runs.settings(), Options.DEFAULT)
        .run();
  }

  @Test
  @DisplayName("one more change after a while is chance")
  void lateChange() {
    RunResult result = run(29);
    assertThat(result.violations()).isEmpty();
    assertThat(result.end()).isGreaterThan(Duration.ofMillis(1150).toNanos());
  }

  @Test
  @DisplayName("leaders that take over from each other all the time are no system at rest")
  void endlessChange() {
    assertThat(run(Integer.MAX_VALUE).violations())
        .extracting(Violation::message)
        .singleElement()
        .asString()
        .startsWith("leaders still changed ");
  }
}
