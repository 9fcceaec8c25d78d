package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.Stored;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.TcpSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills, orderly stops and rolling restarts. Messages take 1 ms unless a test says otherwise. */
class ProcessFaultsTest {
  private static final long MILLI = 1_000_000;

  private final Stage stage = new Stage().listening((context, shutdown) -> {});
  private final Runs runs = new Runs().nodes(2);
  private Simulation simulation;

  private void play(FaultAction... faults) {
    simulation = stage.play(runs.faults(List.of(faults)));
  }

  private void run(long millis) {
    simulation.runUntil(Duration.ofMillis(millis));
  }

  private static Effect kill(String... nodes) {
    return new Effect.Kill(named(nodes));
  }

  private static Effect stop(String node, long graceMillis) {
    return new Effect.Stop(named(node), Duration.ofMillis(graceMillis));
  }

  private static LinkSettings link(Distribution latency, double duplicate, boolean fifo) {
    return new LinkSettings(
        latency,
        Share.NONE,
        new Share(duplicate),
        Share.NONE,
        Optional.empty(),
        fifo,
        Optional.empty());
  }

  @Test
  void aKilledProcessResetsAndThenRefusesAfterOneRoundTrip() {
    play(fault("k", 10, 20, kill("n1")));
    run(15);
    stage.say("n2", "n1", "a");
    run(35);
    stage.say("n2", "n1", "b");
    run(50);

    assertThat(stage.log())
        .containsExactly(
            "10ms n1 ends by KILL",
            "11ms n2 loses n1",
            "17ms n2 is refused a by n1",
            "36ms n1 hears b from n2");
  }

  @Test
  void aMachineThatCrashesIsSilentEvenAfterAKill() {
    play(fault("k", 10, 40, kill("n1")), fault("c", 20, 30, crash("n1")));
    run(25);
    stage.say("n2", "n1", "a");
    run(45);

    assertThat(stage.log()).containsExactly("10ms n1 ends by KILL", "11ms n2 loses n1");
  }

  @Test
  void aPartitionHidesAKill() {
    play(
        fault("p", 5, 40, new Effect.Partition(new Cut.Isolate(named("n1")))),
        fault("k", 10, 20, kill("n1")));
    run(15);
    stage.say("n2", "n1", "a");
    run(45);

    assertThat(stage.log()).containsExactly("10ms n1 ends by KILL");
  }

  @Test
  void aMessageThatHasACopyIsNeverReportedAsUndelivered() {
    runs.link(link(new Distribution.Constant(Duration.ofMillis(1)), 1, false));
    play(fault("k", 10, 20, kill("n1")));
    run(15);
    stage.say("n2", "n1", "a");
    run(25);

    assertThat(stage.log())
        .contains("17ms n2 loses n1")
        .noneMatch(line -> line.contains("refused"));
  }

  @Test
  void aNodeThatWaitsForTheEndOfAPauseDoesNotStartDuringAStop() {
    play(
        fault("c", 1, 10, crash("n1")),
        fault("p", 5, 20, pause("n1")),
        fault("s", 15, 50, stop("n1", 5)));
    run(40);

    assertThat(simulation.isUp(NodeId.of("n1"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewIncarnationIsNotToldWhatItsPredecessorSent(boolean fifo) {
    runs.link(link(new Distribution.Constant(Duration.ofMillis(5)), 0, fifo));
    play(fault("k", 1, 40, kill("n1")), fault("c", 11, 1, kill("n2")));
    run(10);
    stage.say("n2", "n1", "a");
    run(30);

    assertThat(stage.log()).noneMatch(line -> line.contains("refused"));
  }

  @ParameterizedTest
  @CsvSource({"kill, true", "stop, true", "crash, false"})
  void unsyncedWritesSurviveAKillOrAStopButNotEveryCrash(String kind, boolean allSurvive) {
    stage.listening((context, shutdown) -> shutdown.exit());
    runs.nodes(20);
    play(
        fault(
            "f",
            10,
            5,
            switch (kind) {
              case "kill" -> new Effect.Kill(new Target.All());
              case "stop" -> new Effect.Stop(new Target.All(), Duration.ofSeconds(1));
              default -> new Effect.Crash(new Target.All(), false);
            }));
    run(5);
    List<String> nodes = IntStream.rangeClosed(1, 20).mapToObj(i -> "n" + i).toList();
    nodes.forEach(node -> stage.context(node).disk().<String>cell("c").write("v"));
    run(20);

    assertThat(
            nodes.stream()
                .allMatch(node ->
                    stage.context(node).disk().cell("c").read().equals(new Stored.Value<>("v"))))
        .isEqualTo(allSurvive);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "fifo", "tcp"})
  void theLastAnswersOfANodeThatExitsArriveBeforeItsReset(String kind) {
    Distribution jitter =
        new Distribution.Uniform(new DurationRange(Duration.ZERO, Duration.ofMillis(30)));
    runs.network(
        new NetworkSettings(
            link(jitter, 0, kind.equals("fifo")),
            List.of(),
            true,
            Geography.NONE,
            Optional.of(TcpSettings.DEFAULT).filter(tcp -> kind.equals("tcp")),
            List.of(),
            Optional.empty(),
            Optional.empty()));
    stage.listening((context, shutdown) ->
        context
            .timer(
                "drained",
                () -> {
                  IntStream.range(0, 20).forEach(i -> stage.say("n1", "n2", "answer"));
                  shutdown.exit();
                })
            .restart(5 * MILLI));
    play(fault("s", 10, 200, stop("n1", 100)));
    run(200);

    assertThat(stage.log()).hasSize(22).startsWith("15ms n1 ends by EXIT");
    assertThat(stage.log().getLast()).endsWith("n2 loses n1");
  }

  @ParameterizedTest
  @CsvSource({"20, 50, 30ms", "80, 50, 60ms"})
  void aNodeThatDoesNotExitIsKilledAfterItsGraceOrAtTheEnd(
      long grace, long duration, String killed) {
    play(fault("s", 10, duration, stop("n1", grace)));
    run(20);
    stage.say("n2", "n1", "a");
    run(200);

    assertThat(stage.log()).contains("21ms n1 hears a from n2");
    assertThat(stage.log())
        .filteredOn(line -> line.contains("ends"))
        .containsExactly(killed + " n1 ends by KILL");
    assertThat(simulation.isUp(NodeId.of("n1"))).isTrue();
  }

  @Test
  void aPausedNodeHearsOfTheStopWhenItResumes() {
    stage.listening((context, shutdown) -> shutdown.exit());
    play(fault("p", 5, 20, pause("n1")), fault("s", 10, 100, stop("n1", 50)));
    run(100);

    assertThat(stage.log()).startsWith("25ms n1 ends by EXIT");
  }

  private static Effect rolling(int batch) {
    return new Effect.RollingRestart(
        new Effect.Kill(new Target.All()), Duration.ofMillis(10), Duration.ofMillis(30), batch);
  }

  @Test
  void aRollingRestartTakesItsBatchesInTurnAndReplaysAsThem() {
    runs.nodes(5);
    play(fault("roll", 100, rolling(2)));
    RunResult result = simulation.run();

    assertThat(result.faults())
        .extracting(span ->
            span.id() + " " + span.label() + " " + span.from() / MILLI + ".." + span.to() / MILLI)
        .containsExactly(
            "roll.1 kill n1 n2 100..110", "roll.2 kill n3 n4 130..140", "roll.3 kill n5 160..170");
    Stage replay = new Stage().listening((context, shutdown) -> {});
    assertThat(replay.play(new Runs().nodes(5).faults(result.actions())).run().fingerprint())
        .isEqualTo(result.fingerprint());
  }

  @Test
  void theEndOfARollingRestartKeepsFurtherTurnsFromBeginning() {
    runs.nodes(5);
    play(fault("roll", 100, 35, rolling(1)));

    assertThat(simulation.run().faults())
        .extracting(span -> span.to() / MILLI)
        .containsExactly(110L, 140L);
  }
}
