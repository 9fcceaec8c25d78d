package dev.faultline.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.disk.CrashOutcome;
import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.network.LinkSettings;
import dev.faultline.schedule.Action.Fate;
import dev.faultline.service.KvOperation;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleRunnerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId C1 = NodeId.of("c1");

  private final Stage stage = new Stage();
  private final Runs runs = new Runs().nodes(2);
  private final List<TraceEntry> trace = new ArrayList<>();

  @Test
  void messagesArriveOnlyWhenAStepSaysSo() {
    sending("a", "b", "c", "d");

    RunResult result =
        run(
            note(Fate.DELIVER, 2),
            note(Fate.DUPLICATE, 1),
            note(Fate.DROP, 1),
            note(Fate.DELIVER, 1));

    assertThat(stage.log())
        .containsExactly(
            "1ms n2 hears b from n1", "2ms n2 hears a from n1", "4ms n2 hears c from n1");
    assertThat(trace).filteredOn(TraceEntry.Lost.class::isInstance).hasSize(1);
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.notes().schedule())
        .contains(
            new ScheduleProgress(
                4, 4, Optional.empty(), List.of(new ScheduleProgress.Message("Note", N1, N2))));
  }

  @Test
  void anImpossibleStepEndsTheRunAndListsTheAlternatives() {
    sending("a", "b");

    RunResult result = run(note(Fate.DELIVER, 1), note(Fate.DELIVER, 2), note(Fate.DELIVER, 1));

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.undecided())
        .containsExactly(
            "step 2 of the schedule is impossible: no Note number 2 from n1 to n2 is in flight; in flight to n2: Note from n1");
    assertThat(result.notes().schedule().orElseThrow().taken()).isEqualTo(1);
    assertThat(stage.log()).hasSize(1);
  }

  @Test
  void aFifoLinkMaySkipAMessageButNotReorderIt() {
    sending("a", "b");
    runs.link(
        new LinkSettings(
            LinkSettings.CALM.latency(),
            Share.NONE,
            Share.NONE,
            Share.NONE,
            Optional.empty(),
            true,
            Optional.empty()));

    assertThat(whyImpossible(note(Fate.DELIVER, 2), note(Fate.DELIVER, 1)))
        .startsWith("step 2")
        .endsWith("the link is fifo");
  }

  @Test
  void timersFireInTheOrderOfTheSteps() {
    stage.opening((id, context) -> {
      context.timer("early", () -> stage.note("early")).restart(1);
      context.timer("late", () -> stage.note("late")).restart(1_000_000_000);
    });

    String why = whyImpossible(new Action.Fire(N1, "late", 1), new Action.Fire(N1, "late", 1));

    assertThat(stage.log()).containsExactly("1ms late");
    assertThat(why).endsWith("the timer 'late' of n1 is not running; running: 'early'");
  }

  @Test
  void aPauseAdvancesOnlyTheClockOfItsNode() {
    RunResult result = run(new Action.Pause(N1));

    assertThat(stage.context("n1").nanoTime()).isEqualTo(ScheduledClock.PAUSE.toNanos());
    assertThat(stage.context("n2").nanoTime()).isZero();
    assertThat(result.faults()).extracting(each -> each.kind().word()).containsExactly("pause");
  }

  @Test
  void aStepSetsTheTimeTheClocksAndTheChoicesOfItsHandler() {
    stage.opening((id, context) -> {
      if (id.equals(N1)) {
        stage.note(
            context.nanoTime()
                + " "
                + context.clock().millis()
                + " "
                + context.random().nextInt(8));
      }
    });
    HandlerInputs inputs =
        new HandlerInputs(List.of(6), 0, OptionalLong.of(42), OptionalLong.of(7_000_000));

    run(
        List.of(
            new ScheduleStep(new Action.Start(N1), inputs, Optional.of(Duration.ofSeconds(3)))));

    assertThat(stage.log()).containsExactly("3s 42 7 6");
  }

  @Test
  void aSyncMakesOnlyTheWritesBeforeItDurable() {
    writingThree();

    RunResult result = run(new Action.Sync(N1), crash(0), new Action.Start(N1));

    assertThat(stage.log()).containsExactly("1ms synced");
    assertThat(journal()).containsExactly(new Stored.Value<>("a"));
    assertThat(result.faults())
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.label()).isEqualTo("crash n1");
          assertThat(List.of(fault.from(), fault.to())).containsExactly(2_000_000L, 3_000_000L);
        });
    assertThat(result.actions()).isEmpty();
    assertThat(trace)
        .anyMatch(
            entry -> entry instanceof TraceEntry.Handled event && event.kind() == EventKind.FAULT);
  }

  @Test
  void aCrashKeepsAndTearsWhatItsStepSays() {
    writingThree();

    run(crash(1, "wal"), new Action.Start(N1));

    assertThat(journal()).containsExactly(new Stored.Value<>("a"), new Stored.Damaged<>());
  }

  @Test
  void aCrashCannotKeepWritesThatDoNotExist() {
    writingThree();

    assertThat(whyImpossible(crash(3, "wal")))
        .endsWith("n1 has 3 unsynced writes to 'wal', and the step needs 4; unsynced: wal");
  }

  @Test
  void stepsNeedTheirNodeInTheRightState() {
    assertThat(whyImpossible(new Action.Sync(N1))).endsWith("n1 has no pending sync");
    assertThat(whyImpossible(crash(0), new Action.Pause(N1))).endsWith("n1 is down");
    assertThat(whyImpossible(new Action.Start(N1), new Action.Start(N1)))
        .endsWith("n1 is already up");
  }

  @Test
  void aClientHasOneOpenOperationAtATime() {
    withOperations(2);

    assertThat(whyImpossible(new Action.Abandon(C1))).endsWith("c1 has no open operation");
    assertThat(whyImpossible(new Action.Invoke(C1), new Action.Invoke(C1)))
        .endsWith("c1 still has an open operation");
  }

  @Test
  void anAbandonedOperationIsUnknownAndAllListedOnesAreRecorded() {
    withOperations(2);

    RunResult result = run(new Action.Invoke(C1), new Action.Abandon(C1));

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history())
        .singleElement()
        .satisfies(operation -> {
          assertThat(operation.outcome()).isInstanceOf(Outcome.Unknown.class);
          assertThat(operation.completed()).isEqualTo(2_000_000);
        });
    assertThat(result.faults()).extracting(each -> each.kind().word()).containsExactly("abandon");
    assertThat(result.operations()).hasSize(2);
  }

  @Test
  void aWaitingClientIsDeadlockedOnlyOnceNothingCanHappen() {
    withOperations(1);
    stage.serving((context, operation, done) -> context.send(N1, new Stage.Note("request")));
    Action request = new Action.Transmit(Fate.DELIVER, new MessageSelector("Note", C1, N1, 1));

    assertThat(run(new Action.Invoke(C1)).violations()).isEmpty();
    assertThat(run(new Action.Invoke(C1), request).violations())
        .extracting(Violation::check)
        .containsExactly(ScheduleRunner.DEADLOCK);
  }

  @Test
  void aNodeThatNeedsWorkersIsUndecidedAndNoViolation() {
    stage.opening((id, context) -> context.workers(null, null));

    RunResult result = run(new Action.Pause(N1));

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.undecided().getFirst()).contains("cannot drive", "worker pools");
  }

  @Test
  void theLongestScheduleRunsAmongAsManyUndeliveredMessages() {
    stage.opening((id, context) -> context.send(N2, new Stage.Note("")));
    stage.reacting((context, from, message) -> context.send(N1, message));

    RunResult result =
        run(Collections.nCopies(Schedule.MAX_STEPS, new ScheduleStep(note(Fate.DUPLICATE, 1))));

    assertThat(result.notes().schedule().orElseThrow().taken()).isEqualTo(Schedule.MAX_STEPS);
    assertThatThrownBy(() ->
            new Schedule(Collections.nCopies(Schedule.MAX_STEPS + 1, new ScheduleStep(crash(0)))))
        .hasMessageContaining("at most");
  }

  private void sending(String... texts) {
    stage.opening((id, context) -> {
      if (id.equals(N1)) {
        List.of(texts).forEach(text -> context.send(N2, new Stage.Note(text)));
      }
    });
  }

  /** Makes n1 write a, ask for a sync, and write b and c, unless its journal has records. */
  private void writingThree() {
    stage.opening((id, context) -> {
      Journal<String> wal = context.disk().journal("wal");
      if (id.equals(N1) && wal.size() == 0) {
        wal.append("a");
        context.disk().sync(() -> stage.note("synced"));
        wal.append("b");
        wal.append("c");
      }
    });
  }

  private List<Stored<String>> journal() {
    Journal<String> wal = stage.context("n1").disk().journal("wal");
    return LongStream.range(0, wal.size()).mapToObj(wal::read).toList();
  }

  private void withOperations(int count) {
    runs.workload(Runs.kv(1, Optional.empty()))
        .operations(
            Collections.nCopies(
                count, new PlannedOperation(Duration.ZERO, C1, new KvOperation.Get("k1"))));
  }

  private static Action note(Fate fate, int nth) {
    return new Action.Transmit(fate, new MessageSelector("Note", N1, N2, nth));
  }

  private static Action crash(int kept, String... torn) {
    return new Action.Crash(
        N1, new CrashOutcome(new TreeMap<>(Map.of("wal", kept)), List.of(torn)));
  }

  private String whyImpossible(Action... actions) {
    return run(actions).notes().schedule().orElseThrow().impossible().orElseThrow();
  }

  private RunResult run(Action... actions) {
    return run(Stream.of(actions).map(ScheduleStep::new).toList());
  }

  private RunResult run(List<ScheduleStep> steps) {
    Schedule schedule = new Schedule(steps);
    return stage
        .play(
            runs.lasting(schedule.duration()).schedule(schedule),
            Options.DEFAULT.tracing(trace::add))
        .run();
  }
}
