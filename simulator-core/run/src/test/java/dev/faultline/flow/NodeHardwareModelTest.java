package dev.faultline.flow;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.flow.Racks.n;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.network.Bandwidth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NodeHardwareModelTest {
  private static final String NARROW = "1kB/s";
  private static final String WIDE = "1GB/s";
  private static final long MILLI = 1_000_000;
  private static final BulkTransfer PIPELINE =
      BulkTransfer.write(n(1), List.of(n(2), n(3), n(4)), 100);

  private final List<String> ends = new ArrayList<>();
  private Racks racks;

  private void narrowDisks(FaultAction... faults) {
    racks = new Racks(4, NARROW, WIDE, WIDE, faults);
  }

  private FlowHandle start(int owner, BulkTransfer transfer) {
    return racks
        .hardware(n(owner))
        .transfer(transfer, 500 * MILLI, () -> ended("done"), peer -> ended(peer + " failed"));
  }

  private FlowHandle compute(long millis) {
    return racks.hardware(n(1)).compute(millis * MILLI, () -> ended("computed"));
  }

  private void ended(String how) {
    ends.add(how + " " + Math.round(racks.simulation.now().toNanos() / 1e6));
  }

  private List<String> ends() {
    racks.runFor(10_000);
    return ends;
  }

  @Test
  void aPipelineTakesAsLongAsOneHop() {
    racks = new Racks(4, NARROW, NARROW, WIDE);
    start(1, PIPELINE);
    assertThat(ends()).containsExactly("done 100");
  }

  @Test
  void aPipelineThatLeavesARackTwiceUsesItsUplinkTwice() {
    racks = new Racks(4, WIDE, WIDE, NARROW);
    start(1, PIPELINE);
    start(3, BulkTransfer.read(n(1), n(3), 100));
    assertThat(ends()).containsExactly("done 0", "done 200");
  }

  @Test
  void sizedMessagesQueueForTheUplinkToo() {
    racks = new Racks(4, WIDE, "1000Tbit/s", NARROW);
    racks.send(n(1), n(2), 100);
    racks.send(n(3), n(4), 100);
    racks.send(n(2), n(1), 50);
    racks.runFor(1000);
    assertThat(racks.arrivals()).containsExactly("51ms n1", "101ms n2", "201ms n4");
  }

  @Test
  void whatAThrottledTransferLeavesGoesToTheOthers() {
    narrowDisks();
    start(1, BulkTransfer.read(n(1), n(1), 100).throttledTo(Bandwidth.parse("200B/s")));
    start(2, BulkTransfer.write(n(2), List.of(n(1)), 100));
    assertThat(ends()).containsExactly("done 125", "done 500");
  }

  @Test
  void cancellingFreesTheBandwidthAndKeepsTheProgress() {
    narrowDisks();
    FlowHandle cancelled = start(1, PIPELINE);
    start(1, PIPELINE);
    racks.runFor(60);
    cancelled.cancel();
    assertThat(ends()).containsExactly("done 130");
    assertThat(cancelled.progress()).isCloseTo(0.3, within(1e-9));
  }

  static Stream<Arguments> faults() {
    Effect slow = new Effect.Slow(Faults.named("n3"), 4, Duration.ZERO);
    return Stream.of(
        Arguments.of(40, slow, "done 130"),
        Arguments.of(40, new Effect.SlowDisk(Faults.named("n3"), 2), "done 120"),
        Arguments.of(40, Faults.pause("n3"), "done 140"),
        Arguments.of(40, Faults.clog("n2", "n3"), "done 140"),
        Arguments.of(40, Faults.loss(1), "done 140"),
        Arguments.of(900, Faults.oneWay("n1", "n4"), "done 100"),
        Arguments.of(900, Faults.oneWay("n4", "n3"), "n4 failed 510"),
        Arguments.of(900, Faults.pause("n1"), "done 1000"),
        Arguments.of(900, Faults.crash("n4", "n3"), "n3 failed 510"),
        Arguments.of(40, Faults.crash("n3"), "n3 failed 50"),
        Arguments.of(900, new Effect.Kill(Faults.named("n3")), "n3 failed 10"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aFaultOnThePathDelaysOrFailsATransfer(long millis, Effect effect, String end) {
    narrowDisks(fault("fault", 10, millis, effect));
    start(1, PIPELINE);
    assertThat(ends()).containsExactly(end);
  }

  @Test
  void aReadFromANodeThatIsDownTimesOut() {
    narrowDisks(fault("crash", 10, Faults.crash("n2")));
    racks.runFor(20);
    start(1, BulkTransfer.read(n(2), n(1), 100));
    assertThat(ends()).containsExactly("n2 failed 520");
  }

  @Test
  void aPauseOfTheOwnerDoesNotRestartTheTimeout() {
    narrowDisks(
        fault("crash", 10, Faults.crash("n2")), fault("pause", 300, 10, Faults.pause("n1")));
    start(1, BulkTransfer.write(n(1), List.of(n(1), n(2)), 100));
    assertThat(ends()).containsExactly("n2 failed 510");
  }

  @Test
  void activitiesEndWithTheirIncarnation() {
    narrowDisks(fault("crash", 20, 1, Faults.crash("n1")));
    start(1, PIPELINE);
    compute(100);
    start(2, BulkTransfer.read(n(2), n(2), 100));
    assertThat(ends()).containsExactly("done 110");
  }

  @Test
  void aComputationSlowsDownAndPausesWithItsMachine() {
    narrowDisks(
        fault("slow", 10, 40, new Effect.Slow(Faults.named("n1"), 4, Duration.ZERO)),
        fault("pause", 60, 200, Faults.pause("n1")));
    FlowHandle computation = compute(100);
    racks.runFor(100);
    assertThat(computation.progress()).isCloseTo(0.3, within(1e-9));
    assertThat(ends()).containsExactly("computed 330");
  }

  @Test
  void cancellingSuppressesACallbackThatWaitsInTheInbox() {
    narrowDisks(fault("busy", 1, new Effect.Slow(Faults.named("n1"), 1, Duration.ofMillis(50))));
    FlowHandle computation = compute(10);
    compute(20);
    racks.runFor(30);
    computation.cancel();
    assertThat(ends()).containsExactly("computed 110");
  }
}
