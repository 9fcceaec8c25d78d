package dev.faultline.protocols.clocks.causality;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.trace.EventKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausalityCheckerTest {
  private static final Timestamps FIRST =
      new Timestamps(1, List.of(1, 0), new HybridTime(10, 0), 10);

  private final ScriptedRun run = new ScriptedRun(2, 5, 2);
  private final long stamped = run.stamp(0, 0, FIRST);

  private long sync() {
    return run.handle(0, EventKind.SYNC, stamped);
  }

  private void restartEmpty() {
    run.handle(0, EventKind.START, 0, new Recovered(0));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, 10, 1, 5,",
    "1, 1, 10, 1, 5, LAMPORT_ORDER",
    "3, 1, 10, 1, 5, MINIMAL_COUNTERS",
    "2, 0, 10, 1, 5, VECTOR_ORDER",
    "2, 2, 10, 1, 5, VECTOR_ORDER",
    "2, 1, 10, 0, 5, HYBRID_ORDER",
    "2, 1, 11, 0, 5, HYBRID_TIME",
    "2, 1, 10, 1, 11, HYBRID_TIME",
    "2, 1, 10, 2, 5, MINIMAL_COUNTERS",
    "2, 1, 11, 1, 11, MINIMAL_COUNTERS",
    "2, 1, 10, 1, 4, MAX_OFFSET"
  })
  void eachWrongPartOfAReceiptViolatesOneInvariant(
      long lamport,
      int entry,
      long time,
      long counter,
      long wall,
      @Nullable ClockInvariantKind violated) {
    run.stamp(
        1, sync(), new Timestamps(lamport, List.of(entry, 1), new HybridTime(time, counter), wall));

    assertThat(run.violated()).isEqualTo(Stream.ofNullable(violated).toList());
  }

  @Test
  void onlyAMessageBeyondMaxOffsetMayBeRejected() {
    long sent = sync();
    run.handle(1, EventKind.MESSAGE, sent, new Rejected(4));
    assertThat(run.violated()).isEmpty();

    run.handle(1, EventKind.MESSAGE, sent, new Rejected(5));
    assertThat(run.violated()).containsExactly(ClockInvariantKind.MAX_OFFSET);
  }

  @Test
  void aCrashMayRollBackAnUnsyncedEvent() {
    restartEmpty();
    run.stamp(0, 0, FIRST);

    assertThat(run.violated()).isEmpty();
    assertThat(run.figure("stampedEvents")).isEqualTo(1);
  }

  @Test
  void aServerCannotDisownASyncedEvent() {
    sync();
    restartEmpty();
    run.stamp(0, 0, FIRST);

    assertThat(run.violated())
        .containsExactly(
            ClockInvariantKind.LAMPORT_ORDER,
            ClockInvariantKind.VECTOR_ORDER,
            ClockInvariantKind.HYBRID_ORDER);
  }

  @Test
  void aMessageFromARolledBackEventLeavesTheRunUndecided() {
    restartEmpty();
    run.stamp(1, stamped, FIRST);

    assertThat(run.invariantRunner.results())
        .extracting(CheckResult::verdict)
        .containsOnly(Verdict.UNDECIDED);
    assertThat(run.meter.measure(10).values()).allMatch(value -> !value.isMeasured());
  }

  @Test
  void tooManyEventsLeaveTheRunUndecided() {
    run.stamp(1, 0, new Timestamps(1, List.of(0, 1), FIRST.hybrid(), 10));
    run.stamp(0, 0, FIRST);

    assertThat(run.invariantRunner.results())
        .extracting(CheckResult::why)
        .containsOnly(
            Optional.of("the servers stamped more than 2 events, the most that can be checked"));
  }
}
