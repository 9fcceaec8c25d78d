package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Links take 1 ms, and notes have a delay of their own. */
class MessageDelayTest {
  private static final Distribution CONSTANT = new Distribution.Constant(Duration.ofMillis(10));
  private final Stage stage = new Stage();
  private final Runs runs = new Runs();
  private Simulation simulation;

  private void start(Distribution delay, Optional<TcpSettings> tcp) {
    var delays = List.of(new MessageDelay(List.of("Note"), delay));
    simulation =
        stage.play(
            runs.network(
                new NetworkSettings(
                    LinkSettings.CALM,
                    List.of(),
                    true,
                    Geography.NONE,
                    tcp,
                    delays,
                    Optional.empty(),
                    Optional.empty())));
  }

  private List<String> arrivals() {
    simulation.runFor(Duration.ofSeconds(1));
    return stage.log().stream().map(line -> line.substring(0, line.indexOf(" hears"))).toList();
  }

  @Test
  void delaysItsTypeOnLinksInEnvelopesAndWithinANode() {
    start(CONSTANT, Optional.empty());
    stage.say("n1", "n1", "local");
    stage.say("n1", "n2", "remote");
    stage.context("n1").send(NodeId.of("n3"), new Stage.Letter(new Stage.Note("wrapped")));
    stage.context("n1").send(NodeId.of("n2"), new Stage.Even(2));
    assertThat(arrivals()).containsExactly("1ms n2", "10ms n1", "11ms n2", "11ms n3");
  }

  @Test
  void isDrawnForEachMessage() {
    start(new Distribution.Exponential(Duration.ofMillis(10)), Optional.empty());
    IntStream.range(0, 5).forEach(n -> stage.say("n1", "n1", "local"));
    assertThat(arrivals()).hasSize(5).doesNotHaveDuplicates();
  }

  @Test
  void holdsUpLaterMessagesOverTcp() {
    start(CONSTANT, Optional.of(TcpSettings.DEFAULT));
    for (String to : List.of("n1", "n2")) {
      stage.say("n1", to, "first");
      stage.context("n1").send(NodeId.of(to), new Stage.Even(2));
    }
    assertThat(arrivals()).containsExactly("10ms n1", "10ms n1", "11ms n2", "11ms n2");
  }

  @Test
  void isLiftedForRecovery() {
    runs.recovering().workload(Runs.kv(1, Optional.of(new Rate(1))));
    stage.serving((context, operation, done) -> {
      stage.reacting((receiver, from, message) -> done.accept(new Outcome.Ok<>("yes")));
      context.send(context.self(), new Stage.Note("request"));
    });
    start(new Distribution.Constant(Duration.ofHours(1)), Optional.empty());
    assertThat(simulation.run().violations()).isEmpty();
    assertThat(stage.log()).isNotEmpty();
  }
}
