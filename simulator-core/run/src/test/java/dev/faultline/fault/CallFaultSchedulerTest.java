package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.fixtures.Testbed;
import dev.faultline.node.StallableNode;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CodeProfile;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Faults at call sites. The tests report the calls, as a program's runtime would. */
class CallFaultSchedulerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final CallSite SYNC =
      new CallSite(CallSite.Call.SYNC, CallSite.Point.BEFORE, List.of("Store.flush:88"));
  private static final CallSite SEND =
      new CallSite(CallSite.Call.SEND, CallSite.Point.AFTER, List.of());
  private static final Effect PAUSE = new Effect.Pause(new Target.Reporter());

  private final Testbed bed = new Testbed().clients("c1");
  private final CallFaultScheduler calls = bed.faults().calls();

  private static StartCondition anchor(long from, Optional<NodeId> node, int nth, long after) {
    return new StartCondition.OnEvent(
        new CallTrigger(SYNC, Duration.ofMillis(from)), node, nth, Duration.ofMillis(after));
  }

  private static FaultAction action(String id, StartCondition anchor, Effect effect) {
    return new FaultAction(id, anchor, Optional.of(Duration.ofMillis(5)), effect);
  }

  /** Returns whether the process is halted. */
  private boolean call(long time, String node, CallSite site) {
    bed.at(time);
    return calls.reached(NodeId.of(node), List.of(site), () -> bed.note(node + " resumes"));
  }

  @Test
  void aFaultBeginsAtTheNthCallThatCountsAndItsRecordingSinglesThatCallOut() {
    bed.plan(action("f", anchor(10, Optional.of(N1), 3, 2), PAUSE));

    assertThat(
            List.of(
                call(9, "n1", SYNC),
                call(10, "n1", SYNC),
                call(20, "n2", SYNC),
                call(20, "n1", SEND),
                call(20, "n1", SYNC)))
        .containsOnly(false);
    assertThat(call(20, "n1", SYNC)).isTrue();
    assertThat(calls.awaited(N1)).isEmpty();

    FaultAction recorded = action("f", anchor(20, Optional.of(N1), 2, 2), pause("n1"));
    assertThat(bed.faults().recording()).as("while halted").containsExactly(recorded);
    assertThat(bed.log()).containsExactly("22ms n1 resumes");
    assertThat(bed.faults().recording()).containsExactly(recorded);
    assertThat(bed.injected()).containsExactly("f pause n1 before a sync in Store.flush:88 22..27");
    assertThat(bed.faults().spans().getFirst().extent().site())
        .contains(new CodeProfile.Visit(SYNC, N1, 20 * MILLI));
  }

  @Test
  void aSiteIsAwaitedOnlyOnServersAndFromItsStartToTheEndOfTheFaultPhase() {
    bed.plan(
        action("a", anchor(10, Optional.empty(), 1, 0), PAUSE),
        action("b", anchor(10, Optional.empty(), 1, 0), PAUSE));

    assertThat(calls.awaited(N1)).isEmpty();
    bed.at(10);
    assertThat(calls.awaited(N1)).containsExactly(SYNC);
    assertThat(calls.awaited(NodeId.of("c1"))).isEmpty();
    bed.at(10_000);
    assertThat(calls.awaited(N1)).isEmpty();
  }

  @Test
  void aProcessResumesWhenTheLastFaultOfItsCallHasBegunOrWasSkipped() {
    bed.plan(
        action("a", anchor(0, Optional.empty(), 1, 0), PAUSE),
        action("b", anchor(0, Optional.empty(), 1, 3), new Effect.Pause(new Target.Leader())),
        action("at the end", anchor(0, Optional.empty(), 1, 9_990), PAUSE));

    assertThat(call(10, "n1", SYNC)).isTrue();
    assertThat(bed.log()).containsExactly("13ms n1 resumes");
    assertThat(bed.faults().recording()).extracting(FaultAction::id).containsExactly("a", "b");
    assertThat(bed.idle().get("at the end")).contains("too late");
  }

  @Test
  void aRuleHaltsAtEachCallWhileItIsInItsPeriodAndHasNoFault() {
    FaultRule.Trigger trigger =
        new FaultRule.EventOccurred(
            new CallTrigger(SYNC, Duration.ZERO), Optional.empty(), DurationRange.parse("2ms"));
    FaultRule.Each each =
        new FaultRule.Each(
            trigger,
            Share.ALL,
            Duration.ZERO,
            Duration.ofMillis(10),
            Optional.of(Duration.ofMillis(30)));
    bed.plan(new FaultRule("r", each, Optional.of(DurationRange.parse("5ms")), PAUSE));
    assertThat(bed.idle().get("r")).contains("Store.flush:88");

    assertThat(LongStream.of(9, 10, 11, 16, 17, 18, 30).filter(time -> call(time, "n2", SYNC)))
        .containsExactly(10L, 18L);
    assertThat(calls.awaited(N1)).isEmpty();
    assertThat(bed.faults().spans())
        .extracting(FaultSpan::id, FaultSpan::from)
        .containsExactly(tuple("r.1", 12 * MILLI), tuple("r.2", 20 * MILLI));
  }

  @Test
  void aStallHoldsTheThreadOfAProgramUntilItEnds() {
    record Program(Testbed bed) implements Testbed.Passive, StallableNode {
      @Override
      public Optional<Runnable> stallThread() {
        bed.note("stalls");
        return Optional.of(() -> bed.note("goes on"));
      }
    }
    bed.cluster().addServer(bed.start("n4", context -> new Program(bed)), true);
    bed.plan(
        fault("f", 10, 5, new ThreadStall(named("n4"))),
        fault("no program", 10, 5, new ThreadStall(named("n1"))));

    assertThat(bed.log()).containsExactly("10ms stalls", "15ms goes on");
    assertThat(bed.idle()).containsOnlyKeys("no program");
  }

  @Test
  void visitsAreKeptOnlyForAProfile() {
    CodeProfile profile = CodeProfile.empty();
    calls.visited(N1, List.of(1), List.of(SEND));
    assertThat(calls.isProfiling()).isFalse();

    calls.profileInto(profile);
    bed.at(3);
    calls.visited(N1, List.of(2), List.of(SYNC));

    assertThat(calls.isProfiling()).isTrue();
    assertThat(profile.visits()).containsExactly(new CodeProfile.Visit(SYNC, N1, 3 * MILLI));
  }
}
