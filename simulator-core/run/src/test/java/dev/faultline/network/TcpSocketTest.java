package dev.faultline.network;

import static dev.faultline.fixtures.Faults.clog;
import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.latency;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Links.link;
import static dev.faultline.fixtures.Links.narrow;
import static dev.faultline.fixtures.Links.tcp;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Retransmission and order within a connection. A message sent at 0 is due at 10 ms, and is then
 * retransmitted at 230, 670, 1550 ms and so on.
 */
class TcpSocketTest {
  private static final NodeId N2 = NodeId.of("n2");

  private record Hello() implements Handshake {}

  private record Connect() implements ParallelHandshake {}

  private record Datagram(boolean reportsRefusal) implements ConnectionlessMessage {}

  private final Testbed bed = new Testbed(new Runs().network(tcp()).lasting(Duration.ofHours(1)));

  private static FaultAction delay(long at, String from, String to, long millis) {
    return fault(
        "delay " + from,
        at,
        message(new Effect.Fate.Delay(Duration.ofMillis(millis)), from, to, 1));
  }

  @Test
  void theTimeoutDoublesUpToTwoMinutes() {
    bed.plan(fault("cut", 0, 400_000, oneWay("n1", "n2"))).at(0).send("n1", "n2", "a");

    // The tenth retransmission is at 10 + 220 * (2^10 - 1) ms, and two more follow.
    assertThat(bed.arrivals()).containsExactly((225_070 + 2 * 120_000) + "ms n2");
  }

  @Test
  void aOneWayPartitionStallsBothDirections() {
    bed.plan(fault("cut", 0, 100, oneWay("n2", "n1"))).at(0).send("n1", "n2", "a");
    bed.at(50).send("n1", "n2", "b").at(300).send("n1", "n2", "c");

    assertThat(bed.arrivals()).containsExactly("230ms n2", "230ms n2", "310ms n2");
    assertThat(bed.trace())
        .containsExactly(
            "10ms #1 " + TraceListener.RETRANSMITTED, "50ms #2 " + TraceListener.RETRANSMITTED);
  }

  @ParameterizedTest
  @CsvSource({"200, 230ms n2", "300, 670ms n2"})
  void theFirstRetransmissionThatIsNotLostRepairsAllEarlierLosses(long lossEnds, String arrival) {
    bed.plan(fault("loss", 0, lossEnds, loss(1))).at(0).send("n1", "n2", "a");
    bed.at(100).send("n1", "n2", "b");

    assertThat(bed.arrivals()).containsExactly(arrival, arrival);
  }

  @Test
  void theEndOfAClogRetransmitsAtOnceAndRestartsTheBackOff() {
    bed.plan(fault("a", 0, 1000, clog("n1", "n2")), fault("b", 0, 1100, oneWay("n1", "n3")));
    bed.at(0).send("n1", "n2", "a").send("n1", "n3", "b").at(995).send("n2", "n3", "on time");

    assertThat(bed.arrivals()).containsExactly("1000ms n2", "1005ms n3", "1200ms n3");
  }

  @ParameterizedTest
  @CsvSource({"true, 1100ms, 1110ms", "false, 1550ms, 1550ms"})
  void aHandshakeEndsTheBackOffInBothDirections(boolean isHandshake, String old, String own) {
    bed.plan(fault("cut", 0, 1000, oneWay("n1", "n2")));
    bed.at(0).send("n1", "n2", "a").send("n2", "n1", "b");
    bed.at(1100).send("n1", "n2", isHandshake ? new Hello() : "c");

    assertThat(bed.arrivals()).containsExactlyInAnyOrder(old + " n1", old + " n2", own + " n2");
  }

  @ParameterizedTest
  @CsvSource({"301, 110ms", "300, 310ms"})
  void aNewConnectionOvertakesWhatWouldDelayItByOver200Millis(long delay, String arrival) {
    bed.plan(delay(0, "n1", "n2", delay), delay(0, "n2", "n1", delay));
    bed.at(0).send("n1", "n2", "a").send("n2", "n1", "b");
    bed.at(100).send("n1", "n2", new Connect()).send("n2", "n1", "answer");
    long late = 10 + delay;

    assertThat(bed.network().inTransit()).containsEntry(N2, 2L);
    assertThat(bed.network().lastArrivalInOrder()).isEqualTo(late * MILLI);
    assertThat(bed.log())
        .containsExactlyInAnyOrder(
            arrival + " n2 hears Connect[] from n1",
            arrival + " n1 hears answer from n2",
            late + "ms n2 hears a from n1",
            late + "ms n1 hears b from n2");
    assertThat(bed.network().inTransit()).containsEntry(N2, 0L);
  }

  @Test
  void theDataOfAnEndedProcessStaysInTransitAfterItsSuccessorConnects() {
    bed.plan(delay(20, "n1", "n2", 1000), fault("kill", 30, 10, new Effect.Kill(named("n1"))));
    bed.send("n1", "n2", "opens").at(20).send("n1", "n2", "late").at(50).send("n1", "n2", "new");
    bed.send("n3", "n1", "another connection");

    // The old socket holds one message and the FIN.
    assertThat(bed.network().inTransit()).containsEntry(N2, 3L);
    assertThat(bed.network().lastArrivalInOrder()).isEqualTo(1030L * MILLI);
  }

  @Test
  void segmentsQueueForBandwidthAndAnOverflowIsRetransmitted() {
    Testbed slow = new Testbed(tcp(narrow(), true)).at(5);
    slow.send("n1", "n2", new Stage.Parcel(100)).send("n1", "n2", new Stage.Parcel(60_000));
    slow.send("n1", "n2", new Stage.Parcel(1));

    assertThat(slow.network().hasIdleBandwidth()).isFalse();
    assertThat(slow.arrivals()).containsExactly("115ms n2", "60115ms n2", "60335ms n2");
  }

  @ParameterizedTest
  @CsvSource({"true, 230ms n2, true", "false, 10ms n2, false"})
  void corruptionIsRetransmittedOnlyIfAChecksumDetectsIt(
      boolean checksums, String arrival, boolean isIntact) {
    Stage.Note note = new Stage.Note("text");
    Testbed corrupting = new Testbed(tcp(link(false), checksums));
    corrupting.plan(fault("f", 0, message(new Effect.Fate.Corrupt(), "n1", "n2", 1)));

    assertThat(corrupting.at(0).send("n1", "n2", note).arrivals()).containsExactly(arrival);
    assertThat(corrupting.log().getFirst().contains(note.toString())).isEqualTo(isIntact);
  }

  @Test
  void aLinkThatCorruptsEverythingBreaksTheConnectionAtTheUserTimeout() {
    Testbed corrupting = new Testbed(tcp(link(0, 1, false), true)).send("n1", "n2", "a");

    assertThat(corrupting.log()).containsExactly("925000ms n1 loses n2");
    assertThat(corrupting.trace()).endsWith("925000ms #1 disconnected");
  }

  @Test
  void datagramsBypassTheConnection() {
    bed.plan(fault("drop", 0, message(new Effect.Fate.Drop(), "n1", "n2", 2))).at(0);
    bed.send("n1", "n2", "a")
        .send("n1", "n2", new Datagram(false))
        .send("n1", "n2", new Datagram(false));

    assertThat(bed.arrivals()).containsExactly("10ms n2", "230ms n2");
    assertThat(bed.trace()).contains("0ms #2 dropped");
  }

  @Test
  void aDatagramIsRefusedOnlyIfItAsksAndItsSenderHasNotRestarted() {
    bed.plan(fault("kill", 0, new Effect.Kill(named("n2"))), fault("crash", 2, 1, crash("n3")))
        .at(0);
    bed.send("n1", "n2", new Datagram(false))
        .send("n1", "n2", new Datagram(true))
        .send("n3", "n2", new Datagram(true));

    assertThat(bed.log()).containsExactly("20ms n1 is refused " + new Datagram(true) + " by n2");
  }

  @Test
  void theLastMessagesOfAKilledProcessArriveBeforeItsPeerLosesIt() {
    bed.plan(delay(20, "n2", "n1", 100), fault("kill", 25, new Effect.Kill(named("n2"))));
    bed.send("n1", "n2", "a").at(20).send("n2", "n1", "last").at(30).send("n1", "n2", "b");
    bed.at(200).send("n1", "n2", "c");

    assertThat(bed.log())
        .containsExactly(
            "10ms n2 hears a from n1",
            "130ms n1 hears last from n2",
            "130ms n1 loses n2",
            "220ms n1 is refused c by n2");
    assertThat(bed.trace()).containsExactly("40ms #3 disconnected", "210ms #4 refused");
  }

  @Test
  void whatIsSentBeforeAResetArrivesIsLost() {
    bed.plan(fault("crash", 15, 1, crash("n2")));
    bed.send("n1", "n2", "a")
        .at(20)
        .send("n1", "n2", "b")
        .send("n1", "n2", "c")
        .at(35)
        .send("n1", "n2", "d");

    assertThat(bed.log()).containsExactly("10ms n2 hears a from n1", "40ms n1 loses n2");
    assertThat(bed.trace())
        .containsExactly("30ms #2 disconnected", "30ms #3 disconnected", "35ms #4 disconnected");
  }

  @Test
  void theUserTimeoutIsAboveZeroAndAtMostADay() {
    assertThatIllegalArgumentException().isThrownBy(() -> new TcpSettings(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> new TcpSettings(Duration.ofDays(2)));
  }

  @Test
  void healingEndsTheBackOff() {
    List<Consumer<FaultInjector>> healings =
        List.of(faults -> faults.heal(3), FaultInjector::healServers);
    for (Consumer<FaultInjector> healing : healings) {
      Testbed cut = new Testbed(tcp()).plan(fault("cut", 0, oneWay("n1", "n2")));
      healing.accept(cut.at(0).send("n1", "n2", "a").at(1000).faults());

      assertThat(cut.arrivals()).containsExactly("1000ms n2");
    }
  }

  @Test
  void distanceAndTheDelayOfATypeAddToTheLatency() {
    Domains regions =
        new Domains(
            List.of(new Domain("eu", ids("n1"), List.of()), new Domain("us", ids("n2"), List.of())),
            List.of(),
            List.of());
    Geography geography =
        new Geography(
            regions,
            List.of(new Geography.RoundTrip("eu", "us", Duration.ofMillis(80))),
            Duration.ZERO,
            Optional.empty());
    List<MessageDelay> delays =
        List.of(new MessageDelay(List.of("String"), LinkSettings.CALM.latency()));
    Testbed far =
        new Testbed(
            new NetworkSettings(
                link(false),
                List.of(),
                true,
                geography,
                Optional.of(TcpSettings.DEFAULT),
                delays,
                Optional.empty(),
                Optional.empty()));
    far.plan(fault("slow", 0, latency(20))).at(0);

    assertThat(far.send("n1", "n2", "a").arrivals()).containsExactly("61ms n2");
    assertThat(far.network().sites()).extracting(Placement.Site::name).containsExactly("eu", "us");
  }

  @Test
  void eachMessageToAMachineWithoutAProcessIsRefused() {
    bed.plan(fault("kill", 0, new Effect.Kill(named("n2")))).at(0);

    assertThat(bed.send("n1", "n2", "a").send("n1", "n2", "b").log())
        .containsExactly("20ms n1 is refused a by n2", "20ms n1 is refused b by n2");
  }
}
