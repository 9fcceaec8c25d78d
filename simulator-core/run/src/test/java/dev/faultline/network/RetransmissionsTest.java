package dev.faultline.network;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Links.datagrams;
import static dev.faultline.fixtures.Links.link;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Loss as delay, without a shared connection. The first timeout is 200 ms plus a round trip of 20
 * ms, so a message sent at 0 is retransmitted at 220, 660, 1540, 3300, 6820 and 13860 ms.
 */
class RetransmissionsTest {
  private static Testbed retransmitting(NetworkSettings settings, FaultAction... faults) {
    Testbed bed = new Testbed(new Runs().network(settings).lasting(Duration.ofMinutes(1)));
    bed.network().retransmitLosses();
    return bed.plan(faults).at(0);
  }

  private static Testbed losingUntil(long millis, boolean fifo) {
    return retransmitting(datagrams(fifo), fault("loss", 0, millis, loss(1)));
  }

  @ParameterizedTest
  @CsvSource({"100, 230ms", "300, 670ms", "13000, 13870ms"})
  void aLostMessageArrivesWithTheFirstRetransmissionAfterTheLoss(long lossEnds, String arrival) {
    Testbed bed = losingUntil(lossEnds, false).send("n1", "n2", "a");

    assertThat(bed.log()).containsExactly(arrival + " n2 hears a from n1");
    assertThat(bed.trace()).containsExactly("0ms #1 " + TraceListener.RETRANSMITTED);
  }

  @Test
  void theSixthRetransmissionIsTheLastAndFreesTheLink() {
    Testbed bed = losingUntil(13_861, true).send("n1", "n2", "a").at(13_870).send("n1", "n2", "b");

    assertThat(bed.log()).containsExactly("13880ms n2 hears b from n1");
    assertThat(bed.trace()).endsWith("13860ms #1 lost");
  }

  @Test
  void aLostMessageBlocksNoOther() {
    Testbed bed = losingUntil(300, false).send("n1", "n2", "a");
    bed.at(100).send("n1", "n2", "b").at(400).send("n1", "n2", "c");

    assertThat(bed.log())
        .containsExactly(
            "330ms n2 hears b from n1", "410ms n2 hears c from n1", "670ms n2 hears a from n1");
  }

  @Test
  void aLostMessageBlocksTheLaterOnesOfItsFifoLink() {
    Testbed bed = losingUntil(300, true).send("n1", "n2", "a");
    bed.at(100).send("n1", "n2", "b").at(400).send("n1", "n2", "c").send("n2", "n1", "back");

    assertThat(bed.log())
        .containsExactly(
            "410ms n1 hears back from n2",
            "670ms n2 hears a from n1",
            "670ms n2 hears b from n1",
            "670ms n2 hears c from n1");
  }

  @ParameterizedTest
  @CsvSource({"true, 230ms n2, true", "false, 10ms n2, false"})
  void corruptionIsRetransmittedOnlyIfAChecksumDetectsIt(
      boolean checksums, String arrival, boolean isIntact) {
    Optional<Share> none = Optional.empty();
    Effect corrupt =
        new Effect.Noise(
            LinkEnd.any(),
            LinkEnd.any(),
            Optional.empty(),
            none,
            none,
            Optional.of(Share.ALL),
            Optional.empty());
    Stage.Note note = new Stage.Note("text");
    Testbed bed =
        retransmitting(
                new NetworkSettings(link(false), List.of(), checksums), fault("f", 0, 100, corrupt))
            .send("n1", "n2", note);

    assertThat(bed.arrivals()).containsExactly(arrival);
    assertThat(bed.log().getFirst().contains(note.toString())).isEqualTo(isIntact);
  }

  @Test
  void dropsAndPartitionsStillLoseMessages() {
    Testbed bed =
        retransmitting(
            datagrams(false),
            fault("drop", 0, message(new Effect.Fate.Drop(), "n1", "n2", 1)),
            fault("cut", 0, 50, oneWay("n1", "n3")));
    bed.send("n1", "n2", "a").send("n1", "n3", "b");

    assertThat(bed.log()).isEmpty();
    assertThat(bed.trace()).containsExactly("0ms #1 dropped", "10ms #2 cut");
  }

  @Test
  void aCrashEndsTheRetransmissionsOfItsMachineOnly() {
    Testbed bed = losingUntil(5, true).plan(fault("crash", 50, 10, crash("n1")));
    bed.send("n1", "n2", "a").send("n3", "n2", "b").at(20).send("n1", "n2", "behind a");

    assertThat(bed.log()).containsExactly("230ms n2 hears b from n3");
    assertThat(bed.trace()).endsWith("50ms #1 lost", "50ms #3 disconnected");
  }

  @ParameterizedTest
  @CsvSource({"false, 100", "true, 100", "true, 1000"})
  void theKernelRetransmitsForAKilledProcessAndResetsAfterwards(boolean fifo, long down) {
    Testbed bed = losingUntil(5, fifo).plan(fault("kill", 50, down, new Effect.Kill(named("n1"))));

    assertThat(bed.send("n1", "n2", "a").log())
        .containsExactly("60ms n3 loses n1", "230ms n2 hears a from n1", "230ms n2 loses n1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void healingRetransmitsAtOnceAndOnlyOnce(boolean fifo) {
    Testbed bed = losingUntil(25, fifo).send("n1", "n2", "a").at(20).send("n1", "n2", "b");

    bed.at(50).faults().heal(3);

    assertThat(bed.log()).containsExactly("60ms n2 hears a from n1", "60ms n2 hears b from n1");
  }

  @Test
  void aLossThatMeetsOnlyARetransmissionHasActed() {
    Testbed bed = losingUntil(5, false).plan(fault("later", 200, 50, loss(1)));

    assertThat(bed.send("n1", "n2", "a").idle()).isEmpty();
  }

  @Test
  void aRestartedMachineDoesNotRetransmitWhatItLostInTheCrash() {
    Testbed bed = losingUntil(5, false).plan(fault("crash", 50, 10, crash("n1")));

    assertThat(bed.send("n1", "n2", "a").log()).isEmpty();
  }
}
