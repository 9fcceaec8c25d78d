package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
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
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that know nothing of the timeout, which is 1 s. */
class AbandonedOperationTest {
  private static final long MS = 1_000_000;
  private static final NodeId SERVER = NodeId.of("n1");
  private static final NodeId CLIENT = NodeId.of("c1");

  private final Stage stage = new Stage();
  private Consumer<Context<Stage.Message>> onClientMessage = context -> {};

  /** Sends a message every 400 ms. */
  private static final class Sender {
    private final Context<Stage.Message> context;
    private final NodeId to;
    private final Timer timer;

    Sender(Context<Stage.Message> context) {
      this(context, SERVER);
    }

    Sender(Context<Stage.Message> context, NodeId to) {
      this.context = context;
      this.to = to;
      this.timer = context.timer("again", this::send);
    }

    void send() {
      context.send(to, new Stage.Note("request"));
      timer.restart(400 * MS);
    }
  }

  /** Returns the times, rounded down to 100 ms, at which messages reach the server within 4 s. */
  private List<Long> arrivalsWithOperationsAt(int... millis) {
    WorkloadSettings load =
        Runs.kv(1, Optional.empty())
            .withArrivals(
                Optional.empty(),
                new Arrivals.Times(IntStream.of(millis).mapToObj(Duration::ofMillis).toList()));
    Simulation simulation = stage.play(new Runs().lasting(Duration.ofSeconds(4)).workload(load));
    List<Long> arrivals = new ArrayList<>();
    stage.reacting((context, from, message) -> {
      if (context.self().equals(SERVER)) {
        arrivals.add(simulation.now().toMillis() / 100 * 100);
      } else {
        onClientMessage.accept(context);
      }
    });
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
      if (node.equals(CLIENT)) {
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
          if (node.equals(CLIENT)) {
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
      if (node.equals(CLIENT)) {
        sendAndRetry(context);
      }
    });

    assertThat(arrivalsWithOperationsAt(0)).hasSize(10).endsWith(3_600L);
  }

  /** The first operation succeeds at once, and the second times out at 2 s. */
  @Test
  void aHeartbeatThatAnEarlierOperationStartedGoesOn() {
    List<Sender> heartbeats = new ArrayList<>();
    stage.serving((context, operation, done) -> {
      if (heartbeats.isEmpty()) {
        heartbeats.add(new Sender(context));
        heartbeats.getFirst().send();
        done.accept(new Outcome.Ok<>("connected"));
      }
    });

    assertThat(arrivalsWithOperationsAt(0, 1_000)).hasSize(10).endsWith(3_600L);
  }

  @Test
  void anAnswerIsRepeatedWheneverTheServerAsksAgain() {
    stage.opening((node, context) -> {
      if (node.equals(SERVER)) {
        new Sender(context, CLIENT).timer.restart(400 * MS);
      }
    });
    onClientMessage = context -> context.send(SERVER, new Stage.Note("answer"));

    assertThat(arrivalsWithOperationsAt(0)).hasSize(9).endsWith(3_600L);
  }

  @Test
  void retriesOfAMessageThatFollowedAResponseEndToo() {
    stage.opening((node, context) -> {
      if (node.equals(SERVER)) {
        context
            .timer("respond", () -> context.send(CLIENT, new Stage.Note("response")))
            .restart(700 * MS);
      }
    });
    onClientMessage = AbandonedOperationTest::sendAndRetry;

    assertThat(arrivalsWithOperationsAt(0)).containsExactly(700L);
  }
}
