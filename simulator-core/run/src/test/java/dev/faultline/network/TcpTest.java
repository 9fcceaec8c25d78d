package dev.faultline.network;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.named;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Links that are TCP connections. Messages take 1 ms unless a test says otherwise. */
class TcpTest {
  private static final Effect ISOLATE = new Effect.Partition(new Cut.Isolate(named("n1")));

  private final Stage stage = new Stage().listening((context, shutdown) -> shutdown.exit());
  private final Runs runs = new Runs().nodes(2).lasting(Duration.ofSeconds(60));
  private LinkSettings link = LinkSettings.CALM;
  private Duration userTimeout = Duration.ofSeconds(30);
  private Simulation simulation;

  private void play(FaultAction... faults) {
    runs.network(
        new NetworkSettings(
            link,
            List.of(),
            true,
            Geography.NONE,
            Optional.of(new TcpSettings(userTimeout)),
            List.of(),
            Optional.empty(),
            Optional.empty()));
    simulation = stage.play(runs.faults(List.of(faults)));
  }

  private void sayAt(long millis, String from, String to, String text) {
    simulation.runUntil(Duration.ofMillis(millis));
    stage.say(from, to, text);
  }

  private List<String> log() {
    simulation.runUntil(Duration.ofSeconds(59));
    return stage.log();
  }

  @Test
  void aLostPacketDelaysItsMessageAndThoseBehindIt() {
    play(
        fault(
            "d",
            5,
            new Effect.MessageFault(
                new Effect.Fate.Drop(), LinkEnd.any(), LinkEnd.any(), Optional.empty(), 1)));
    sayAt(10, "n1", "n2", "a");
    sayAt(20, "n1", "n2", "b");
    sayAt(20, "n2", "n1", "c");

    assertThat(log())
        .containsExactly(
            "21ms n1 hears c from n2", "213ms n2 hears a from n1", "213ms n2 hears b from n1");
  }

  @Test
  void afterAPartitionDataWaitsForTheNextRetransmission() {
    play(fault("p", 5, 1000, ISOLATE));
    sayAt(10, "n1", "n2", "a");

    // The attempts come after 202, 404 and 808 ms more.
    assertThat(log()).containsExactly("1.425s n2 hears a from n1");
  }

  @Test
  void bothEndsAreToldWhenTheUserTimeoutBreaksAConnection() {
    userTimeout = Duration.ofSeconds(2);
    play(fault("p", 5, 5000, ISOLATE));
    sayAt(1, "n2", "n1", "a");
    sayAt(10, "n1", "n2", "b");
    sayAt(6000, "n1", "n2", "c");

    assertThat(log())
        .containsExactly(
            "2ms n1 hears a from n2",
            "2.01s n1 loses n2",
            "2.01s n2 loses n1",
            "6.001s n2 hears c from n1");
  }

  @Test
  void aCrashShowsOnlyWhenTheRestartedMachineAnswersWithAReset() {
    play(fault("c", 5, 100, crash("n2")));
    sayAt(1, "n1", "n2", "a");
    sayAt(10, "n1", "n2", "b");
    sayAt(300, "n1", "n2", "c");

    assertThat(log())
        .containsExactly(
            "2ms n2 hears a from n1",
            "5ms n2 ends by CRASH",
            "214ms n1 loses n2",
            "301ms n2 hears c from n1");
  }

  @Test
  void aRestartedPeerIsHeardOnlyAfterTheOldConnectionIsLost() {
    play(fault("c", 5, 5, crash("n2")));
    sayAt(1, "n1", "n2", "a");
    sayAt(20, "n2", "n1", "b");

    assertThat(log()).endsWith("21ms n1 loses n2", "21ms n1 hears b from n2");
  }

  @Test
  void aKillResetsOnlyOpenConnectionsAndRefusesNewOnes() {
    runs.nodes(3);
    play(fault("k", 5, 100, new Effect.Kill(named("n2"))));
    sayAt(1, "n1", "n2", "a");
    sayAt(10, "n1", "n2", "b");
    sayAt(200, "n1", "n2", "c");

    assertThat(log())
        .containsExactly(
            "2ms n2 hears a from n1",
            "5ms n2 ends by KILL",
            "6ms n1 loses n2",
            "12ms n1 is refused b by n2",
            "201ms n2 hears c from n1");
  }

  @Test
  void aDeadProcessDoesNotBreakTheConnectionThatItsPeerHasJustOpened() {
    link = LinkSettings.calm(new Distribution.Constant(Duration.ofMillis(10)));
    play(fault("k", 3, 1, new Effect.Kill(named("n1"))));
    sayAt(1, "n1", "n2", "a");
    sayAt(5, "n2", "n1", "b");

    assertThat(log()).containsExactly("3ms n1 ends by KILL", "15ms n1 hears b from n2");
  }

  @Test
  void aRefusalIsNotLostToAPartitionThatBeginsBehindIt() {
    link = LinkSettings.calm(new Distribution.Constant(Duration.ofMillis(10)));
    play(fault("k", 1, 20, new Effect.Kill(named("n2"))), fault("p", 18, 10, ISOLATE));
    sayAt(5, "n1", "n2", "a");

    assertThat(log()).contains("25ms n1 is refused a by n2");
  }

  @Test
  void aMachineWithoutPowerSendsNothingForItsDeadProcess() {
    link = LinkSettings.calm(new Distribution.Constant(Duration.ofMillis(10)));
    play(fault("k", 3, new Effect.Kill(named("n1"))), fault("c", 5, crash("n1")));
    sayAt(1, "n1", "n2", "a");

    assertThat(log()).containsExactly("3ms n1 ends by KILL");
  }

  static IntStream seeds() {
    return IntStream.range(0, 60);
  }

  /** n1 sends a number every 10 ms, n2 answers each, and n2 or the link fails again and again. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aMessageIsMissingOnlyWhereBothEndsLearnOfABreak(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Distribution jitter =
        new Distribution.Uniform(new DurationRange(Duration.ZERO, Duration.ofMillis(40)));
    link =
        new LinkSettings(
            jitter,
            new Share(0.05),
            new Share(0.2),
            new Share(0.02),
            Optional.empty(),
            false,
            Optional.empty());
    userTimeout = Duration.ofSeconds(random.nextInt(1, 4));
    List<Effect> effects = List.of(ISOLATE, crash("n2"), new Effect.Kill(named("n2")));
    runs.seed(seed);
    stage.reacting((context, from, message) -> {
      if (context.self().name().equals("n2")) {
        context.send(from, message);
      }
    });
    play(
        IntStream.range(0, seed % 5)
            .mapToObj(i ->
                fault(
                    "f" + i,
                    random.nextInt(8000),
                    random.nextInt(1, 2500),
                    effects.get(random.nextInt(3))))
            .toArray(FaultAction[]::new));
    IntStream.range(0, 1000).forEach(i -> sayAt(10L * i + 1, "n1", "n2", Integer.toString(i)));

    List<Integer> echoed = new ArrayList<>();
    List<Integer> received = new ArrayList<>();
    List<Integer> refused = new ArrayList<>();
    boolean[] mayMiss = new boolean[2];
    for (String line : log()) {
      String[] words = line.split(" ");
      int node = words[1].equals("n1") ? 0 : 1;
      List<Integer> heard = node == 0 ? echoed : received;
      if (words[2].equals("hears")) {
        int number = Integer.parseInt(words[3]);
        int expected = heard.isEmpty() ? 0 : heard.getLast() + 1;
        // Only the sender knows of what it sent before the receiver had a connection.
        assertThat(number == expected || (number > expected && (mayMiss[node] || heard.isEmpty())))
            .as(line)
            .isTrue();
        heard.add(number);
        mayMiss[node] = false;
      } else {
        mayMiss[node] = true;
        if (words[2].equals("is")) {
          refused.add(Integer.parseInt(words[4]));
        }
      }
    }
    assertThat(refused).noneMatch(received::contains);
    if (stage.log().stream().noneMatch(line -> line.contains("n1 loses"))) {
      assertThat(received.size() + refused.size()).isEqualTo(1000);
    }
  }
}
