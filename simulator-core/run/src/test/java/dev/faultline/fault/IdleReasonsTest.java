package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.latency;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Links.tcp;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.DiskSettings;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Testbed;
import dev.faultline.random.Distribution;
import dev.faultline.values.Drift;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The conditions under which an injected fault counts as having had no effect. */
class IdleReasonsTest {
  private static final Target N1 = named("n1");

  /** Returns the reason for a fault from 10 to 20 ms if the action runs at the given time. */
  private static String why(Testbed bed, Effect effect, long time, Consumer<Testbed> action) {
    action.accept(bed.plan(fault("f", 10, 10, effect)).at(time));
    String why = bed.idle().getOrDefault("f", "");
    assertThat(bed.faults().spans())
        .filteredOn(span -> span.id().equals("f"))
        .extracting(FaultSpan::hasActed)
        .containsExactly(why.isEmpty());
    return why;
  }

  private static String why(Effect effect, long time, Consumer<Testbed> action) {
    return why(new Testbed(), effect, time, action);
  }

  private static void send(Testbed bed) {
    bed.send("n2", "n1", "a");
  }

  private static void readClock(Testbed bed) {
    bed.handle("n1", context -> bed.note("reads " + context.clock().instant()));
  }

  private static void setTimer(Testbed bed) {
    bed.handle("n1", context -> context.timer("t", () -> {}).restart(1));
  }

  private static void write(Testbed bed) {
    bed.machine("n1").disk().cell("x").write("a");
  }

  private static void sync(Testbed bed) {
    write(bed);
    bed.machine("n1").disk().sync(() -> {}, () -> {});
  }

  private static Effect noise(double loss, double duplicate) {
    return new Effect.Noise(
        LinkEnd.any(),
        LinkEnd.any(),
        Optional.empty(),
        Optional.of(new Share(loss)),
        Optional.of(new Share(duplicate)),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aDriftNeedsATimerWhileItLastsOrAnyLaterReading() {
    Effect drift = new Effect.ClockDrift(N1, new Drift(1000));

    assertThat(why(drift, 15, IdleReasonsTest::setTimer)).isEmpty();
    assertThat(why(drift, 25, IdleReasonsTest::readClock)).isEmpty();
    assertThat(why(drift, 25, IdleReasonsTest::setTimer)).contains("no timer");
    assertThat(why(new Effect.ClockDrift(N1, Drift.NONE), 15, IdleReasonsTest::setTimer))
        .contains("0%");
    assertThat(
            why(
                new Testbed().plan(fault("earlier", 0, drift)),
                new Effect.ClockDrift(N1, Drift.NONE),
                15,
                IdleReasonsTest::setTimer))
        .isEmpty();
  }

  @Test
  void aJumpNeedsAReadingOfTheWallClockWhileItLasts() {
    Effect jump = new Effect.ClockJump(N1, Duration.ofHours(1));

    assertThat(why(jump, 15, IdleReasonsTest::readClock)).isEmpty();
    assertThat(why(jump, 25, IdleReasonsTest::readClock)).contains("wall clock");
    assertThat(why(new Effect.ClockJump(N1, Duration.ZERO), 15, IdleReasonsTest::readClock))
        .contains("0s");
  }

  @Test
  void aPauseNeedsSomethingToDelay() {
    assertThat(why(pause("n1"), 15, IdleReasonsTest::send)).isEmpty();
    assertThat(
            why(
                new Testbed().plan(fault("later", 22, 9, pause("n1"))),
                pause("n1"),
                25,
                IdleReasonsTest::send))
        .contains("no message");
    assertThat(
            why(
                new Testbed().plan(fault("down", 0, crash("n1"))),
                pause("n1"),
                15,
                IdleReasonsTest::send))
        .contains("down");
  }

  @Test
  void aSlowdownNeedsAnAmountAndARunningTargetWithWork() {
    Effect by = new Effect.Slow(N1, 1, Duration.ofMillis(1));

    assertThat(why(by, 15, IdleReasonsTest::sync)).isEmpty();
    assertThat(why(by, 25, IdleReasonsTest::send)).contains("nothing to handle");
    assertThat(why(new Effect.Slow(N1, 1, Duration.ZERO), 15, IdleReasonsTest::sync))
        .contains("1x");
    assertThat(
            why(new Testbed().plan(fault("down", 0, crash("n1"))), by, 15, IdleReasonsTest::send))
        .contains("down");
  }

  @Test
  void aSlowDiskNeedsAFactorAndASyncThatTakesTime() {
    Runs instant =
        new Runs()
            .disk(
                new DiskSettings(
                    new Distribution.Constant(Duration.ZERO), Share.NONE, false, true));

    assertThat(why(new Effect.SlowDisk(N1, 1), 15, IdleReasonsTest::sync)).contains("1x");
    assertThat(why(new Testbed(instant), new Effect.SlowDisk(N1, 2), 15, IdleReasonsTest::sync))
        .contains("disk.sync");
    assertThat(
            why(
                new Testbed(instant),
                new SlowSyncs(N1, Duration.ofMillis(1)),
                15,
                IdleReasonsTest::sync))
        .isEmpty();
  }

  @Test
  void aFullDiskNeedsASyncOfARefusedWrite() {
    assertThat(why(new Effect.FullDisk(N1), 15, IdleReasonsTest::sync)).isEmpty();
    assertThat(why(new Effect.FullDisk(N1), 15, IdleReasonsTest::write)).contains("refused write");
  }

  @Test
  void aNetworkFaultHasToChangeTheFateOfAMessage() {
    assertThat(why(noise(0, 1), 15, IdleReasonsTest::send)).isEmpty();
    assertThat(why(noise(0, 0), 15, IdleReasonsTest::send)).contains("changed no message");
    assertThat(why(new Testbed(tcp()), noise(0, 1), 15, IdleReasonsTest::send)).contains("TCP");
  }

  @Test
  void ofOverlappingNetworkFaultsThoseCountThatAloneWouldHaveHadTheOutcome() {
    Testbed bed =
        new Testbed()
            .plan(
                fault("a", 0, 10, loss(1)),
                fault("same", 0, 10, loss(1)),
                fault("overridden", 20, 10, latency(5)),
                fault("newer", 20, 10, latency(7)),
                fault("undone", 40, 10, loss(1)),
                fault("undoes", 40, 10, loss(0)));
    LongStream.of(5, 25, 45).forEach(time -> send(bed.at(time)));

    assertThat(bed.idle()).containsOnlyKeys("overridden", "undone");
  }

  @Test
  void aMessageFaultNeedsADelayAboveZeroAndACopyNeedsDatagrams() {
    Effect copy = message(new Effect.Fate.Duplicate(Duration.ZERO), "n2", "n1", 1);

    assertThat(why(copy, 15, IdleReasonsTest::send)).isEmpty();
    assertThat(why(new Testbed(tcp()), copy, 15, IdleReasonsTest::send)).contains("TCP");
    assertThat(
            why(
                message(new Effect.Fate.Delay(Duration.ZERO), "n2", "n1", 1),
                15,
                IdleReasonsTest::send))
        .contains("0s");
  }

  @Test
  void aCrashOfAKilledNodeActsBecauseItsMachineFallsSilent() {
    Effect kill = new Effect.Kill(N1);

    assertThat(
            why(
                new Testbed().plan(fault("first", 0, kill)),
                crash("n1"),
                15,
                IdleReasonsTest::send))
        .isEmpty();
    assertThat(why(new Testbed().plan(fault("first", 0, kill)), kill, 15, IdleReasonsTest::send))
        .contains("another fault");
  }

  @Test
  void aNetworkFaultIsJudgedByTheMessagesOfItsOwnTimeOnly() {
    Testbed bed =
        new Testbed().plan(fault("ended", 0, 10, loss(1)), fault("lasts", 0, 30, loss(1)));
    send(bed.at(20));

    assertThat(bed.idle()).containsOnlyKeys("ended");
    assertThat(bed.faults().spans().getFirst().skipped()).isNotEmpty();
  }
}
