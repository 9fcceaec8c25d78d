package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that know nothing of the timeout, which is 1 s. No server ever answers. */
class AbandonedOperationTest {
  private static final long MS = 1_000_000;
  private static final NodeId SERVER = NodeId.of("n1");

  private final Stage stage = new Stage();

  /** Sends a message every 400 ms. */
  private static final class Sender {
    private final Context<Stage.Message> context;
    private final Timer timer;

    Sender(Context<Stage.Message> context) {
      this.context = context;
      this.timer = context.timer("again", this::send);
    }

    void send() {
      context.send(SERVER, new Stage.Note("request"));
      timer.restart(400 * MS);
    }
  }

  /** Returns the times, rounded down to 100 ms, at which messages arrive within 4 s. */
  private List<Long> arrivalsWithOperationsAt(int... millis) {
    WorkloadSettings load =
        Runs.kv(1, Optional.empty())
            .withArrivals(
                Optional.empty(),
                new Arrivals.Times(IntStream.of(millis).mapToObj(Duration::ofMillis).toList()));
    Simulation simulation = stage.play(new Runs().lasting(Duration.ofSeconds(4)).workload(load));
    List<Long> arrivals = new ArrayList<>();
    stage.reacting(
        (context, from, message) -> arrivals.add(simulation.now().toMillis() / 100 * 100));
    simulation.run();
    return arrivals;
  }

  @Test
  void retriesEndAtTheTimeoutAndResumeWithTheNextOperation() {
    Map<NodeId, Sender> retries = new HashMap<>();
    stage.serving((context, operation, done) ->
        retries.computeIfAbsent(context.self(), client -> new Sender(context)).send());

    assertThat(arrivalsWithOperationsAt(0, 2_000))
        .containsExactly(0L, 400L, 800L, 2_000L, 2_400L, 2_800L);
  }

  @Test
  void retriesWithANewTimerEachEndToo() {
    stage.serving((context, operation, done) -> sendAndRetry(context));

    assertThat(arrivalsWithOperationsAt(0)).containsExactly(0L, 400L, 800L);
  }

  private static void sendAndRetry(Context<Stage.Message> context) {
    context.send(SERVER, new Stage.Note("request"));
    context.timer("again", () -> sendAndRetry(context)).restart(400 * MS);
  }

  @Test
  void heartbeatsGoOn() {
    stage.opening((node, context) -> {
      if (node.name().equals("c1")) {
        new Sender(context).send();
      }
    });

    assertThat(arrivalsWithOperationsAt(0)).hasSize(10).endsWith(3_600L);
  }

  @Test
  void aSingleLateMessageSuchAsAReleaseIsSent() {
    stage.serving((context, operation, done) ->
        context
            .timer("release", () -> context.send(SERVER, new Stage.Note("release")))
            .restart(1_500 * MS));

    assertThat(arrivalsWithOperationsAt(0)).containsExactly(1_500L);
  }

  @Test
  void aMessageThatIsFirstSentAfterTheTimeoutIsSentAndRetried() {
    stage.serving((context, operation, done) ->
        context.timer("work", () -> sendAndRetry(context)).restart(3_000 * MS));

    assertThat(arrivalsWithOperationsAt(0)).containsExactly(3_000L, 3_400L, 3_800L);
  }

  @Test
  void aHeartbeatThatEachOperationPostponesGoesOn() {
    List<Sender> heartbeats = new ArrayList<>();
    stage
        .opening((node, context) -> {
          if (node.name().equals("c1")) {
            heartbeats.add(new Sender(context));
            heartbeats.getFirst().timer.restart(400 * MS);
          }
        })
        .serving((context, operation, done) -> heartbeats.getFirst().timer.restart(400 * MS));

    assertThat(arrivalsWithOperationsAt(0)).hasSize(9).endsWith(3_600L);
  }

  @Test
  void aHeartbeatWithANewTimerForEachBeatGoesOn() {
    stage.opening((node, context) -> {
      if (node.name().equals("c1")) {
        sendAndRetry(context);
      }
    });

    assertThat(arrivalsWithOperationsAt(0)).hasSize(10).endsWith(3_600L);
  }
}
