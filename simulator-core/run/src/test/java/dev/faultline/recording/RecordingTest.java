package dev.faultline.recording;

import static dev.faultline.fixtures.Faults.clog;
import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.disk.DiskSettings;
import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import dev.faultline.fault.Effect;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.fixtures.Stage;
import dev.faultline.random.Distribution;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Happening.Told;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.service.KvOperation;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a recording keeps of a run. Links take 1 ms here. */
class RecordingTest {
  private static final long MILLI = 1_000_000;
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId C1 = NodeId.of("c1");

  private final Stage stage = new Stage();
  private final Recording recording = new Recording();
  private Simulation simulation;

  private void play(Runs runs) {
    simulation = stage.play(runs.nodes(2), Options.DEFAULT.taping(recording));
  }

  /** Says something from n1 to n2 at each of these milliseconds, and then waits. */
  private void say(long... times) {
    for (long time : times) {
      run(time);
      stage.say("n1", "n2", "said at " + time);
    }
    run(times[times.length - 1] + 100);
  }

  private void run(long millis) {
    simulation.runUntil(Duration.ofMillis(millis));
  }

  @Test
  @DisplayName("of a long run the older half is forgotten, but for the lives of nodes")
  void forgotten() {
    Recording small = new Recording(10);
    for (int event = 1; event <= 11; event++) {
      EventKind kind = event == 1 ? EventKind.START : EventKind.TIMER;
      small.handled(event, event, kind, N1, null, TypeName.of("tick"), null, 0, 0);
    }

    assertThat(small.events()).isEqualTo(11);
    assertThat(small.steps()).extracting(Step::event).containsExactly(6L, 7L, 8L, 9L, 10L, 11L);
    assertThat(small.step(5)).isEmpty();
    assertThat(small.step(6)).map(Step::event).hasValue(6L);
    assertThat(small.starts()).extracting(Step::event).containsExactly(1L);
  }

  @Test
  @DisplayName("a message has one number from its sending to each arrival, or to its loss")
  void numbers() {
    play(
        new Runs()
            .fault(fault("copy", 5, 5, message(twice(), "n1", "n2", 1)))
            .fault(fault("drop", 25, 5, message(new Effect.Fate.Drop(), "n1", "n2", 1)))
            .fault(fault("cut", 45, 5, oneWay("n1", "n2")))
            .fault(fault("crash", 65, 5, crash("n2"))));
    say(6, 26, 46, 66, 86);

    assertThat(recording.happenings().stream().flatMap(RecordingTest::course))
        .containsExactly(
            "1 sent",
            "1 heard",
            "1 heard",
            "2 sent",
            "2 dropped",
            "3 sent",
            "3 cut",
            "4 sent",
            "4 down",
            "5 sent",
            "5 heard");
  }

  private static Effect.Fate twice() {
    return new Effect.Fate.Duplicate(Duration.ofMillis(2));
  }

  private static Stream<String> course(Happening happening) {
    return switch (happening) {
      case Sending sending -> Stream.of(sending.message() + " sent");
      case Step step when step.message() > 0 -> Stream.of(step.message() + " heard");
      case Told(TraceEntry.Lost lost) -> Stream.of(lost.message() + " " + lost.why());
      case Step other -> Stream.of();
      case Told other -> Stream.of();
    };
  }

  @Test
  @DisplayName("what arrives late says for how long, and what held it back")
  void waits() {
    Effect.Fate later = new Effect.Fate.Delay(Duration.ofMillis(20));
    play(
        new Runs()
            .fault(fault("pause", 10, 20, pause("n2")))
            .fault(fault("clog", 40, 20, clog("n1", "n2")))
            .fault(fault("delay", 70, 10, message(later, "n1", "n2", 1))));
    say(5, 15, 45, 75, 110);

    assertThat(waitsInWords())
        .containsExactly(
            "said at 15: 14 ms, n2 was paused",
            "said at 45: 14 ms, its link was clogged",
            "said at 75: 21 ms, a fault delayed it");
  }

  @Test
  @DisplayName("what is still held back at the end is known, and what was lost meanwhile is not")
  void heldToTheEnd() {
    play(
        new Runs()
            .fault(fault("clog", 10, clog("n1", "n2")))
            .fault(fault("cut", 40, oneWay("n1", "n2"))));
    say(20, 60);

    assertThat(recording.waits()).isEmpty();
    assertThat(recording.unhandled())
        .extracting(wait -> wait.from() / MILLI + " ms, " + wait.why())
        .containsExactly("21 ms, its link was clogged");
  }

  @Test
  @DisplayName("a message waits for a busy server, not while it is served itself")
  void busy() {
    play(new Runs().serviceTime(new Distribution.Constant(Duration.ofMillis(10))));
    stage.say("n1", "n2", "first");
    stage.say("n1", "n2", "second");
    run(50);

    assertThat(waitsInWords()).containsExactly("second: 20 ms, n2 was busy");
  }

  private List<String> waitsInWords() {
    return recording.waits().stream()
        .map(wait -> {
          Stage.Note note = (Stage.Note) recording.step(wait.event()).orElseThrow().content();
          long length = (wait.to() - wait.from()) / MILLI;
          return note.text() + ": " + length + " ms, " + wait.why();
        })
        .toList();
  }

  private record LogView(long length, long committed) {}

  private record Picture(long term, Optional<String> leader, LogView log) {}

  @Test
  @DisplayName("of a node's picture of itself only what changed is kept, field by field")
  void states() {
    recording.state(1, N1, new Picture(1, Optional.empty(), new LogView(0, 0)));
    recording.state(2, N1, new Picture(1, Optional.empty(), new LogView(0, 0)));
    recording.state(3, N1, new Picture(2, Optional.of("n2"), new LogView(0, 0)));
    recording.state(4, N1, new Picture(2, Optional.of("n2"), new LogView(1, 0)));

    assertThat(changes())
        .containsExactly(
            "1 term=1",
            "1 leader=",
            "1 length=0",
            "1 committed=0",
            "3 term=2",
            "3 leader=n2",
            "4 length=1");
  }

  @Test
  void aFieldThatTheViewNoLongerHasLosesItsValue() {
    recording.state(1, N1, new Picture(1, Optional.of("n2"), new LogView(5, 0)));
    recording.state(2, N1, new LogView(5, 0));

    assertThat(changes()).endsWith("2 length=5", "2 committed=0", "2 term=", "2 leader=");
  }

  private List<String> changes() {
    return recording.changes().stream()
        .filter(change -> change.node().equals(N1))
        .map(change -> change.event() + " " + change.field() + "=" + change.text())
        .toList();
  }

  @Test
  @DisplayName("a crash ends what a node believed; its next life begins anew")
  void stateAfterCrash() {
    Simulation run = serve(new Runs().fault(fault("crash", 20, 10, crash("n1"))), 10);
    run.runUntil(Duration.ofMillis(40));

    List<Step> steps = recording.steps();
    List<String> believed =
        recording.changes().stream()
            .filter(change -> change.node().equals(N1))
            .map(change ->
                steps.get((int) change.event() - 1).time() / MILLI
                    + " ms "
                    + (change.field().isEmpty() ? "down" : change.field() + " " + change.text()))
            .toList();
    assertThat(believed)
        .containsExactly("0 ms term 0", "11 ms term 1", "20 ms down", "30 ms term 1");
  }

  /** A server of its own kind, and puts of c1 at these milliseconds. */
  private Simulation serve(Runs runs, long... putsAt) {
    List<PlannedOperation> puts =
        LongStream.of(putsAt)
            .mapToObj(at ->
                new PlannedOperation(Duration.ofMillis(at), C1, new KvOperation.Put("k", "v" + at)))
            .toList();
    return new Simulation(
        new SingleKv(),
        runs.workload(Runs.kv(1, Optional.empty())).operations(puts).settings(),
        Options.DEFAULT.taping(recording));
  }

  @Test
  @DisplayName("an operation knows the events in which it began and ended; none ends it in time")
  void operations() {
    serve(new Runs().fault(fault("crash", 100, crash("n1"))), 10, 200).run();

    Step begins = recording.step(recording.beginning(0)).orElseThrow();
    Step ends = recording.step(recording.ending(0)).orElseThrow();
    assertThat(begins.kind()).isEqualTo(EventKind.OPERATION);
    assertThat(begins.content()).isEqualTo(new KvOperation.Put("k", "v10"));
    assertThat(ends.node()).isEqualTo(C1);
    assertThat(ends.content()).isInstanceOf(SingleKv.Reply.class);
    assertThat(recording.beginning(1)).isGreaterThan(recording.ending(0));
    assertThat(recording.ending(1)).isZero();
  }

  @Test
  @DisplayName("of a long run the end alone can be kept, with the states and counts of the whole")
  void onlyTheEnd() {
    RunSettings settings = new Runs().workload(Runs.kv(8, Optional.empty())).settings();
    long events =
        new Simulation(new SingleKv(), settings, Options.DEFAULT.taping(recording)).run().events();
    Recording end = new Recording();
    end.keepOnlyEndOf(events, 1);
    new Simulation(new SingleKv(), settings, Options.DEFAULT.taping(end)).run();

    List<Happening> all = recording.happenings();
    assertThat(end.forgotten()).isPositive();
    assertThat(end.happenings().equals(all.subList((int) end.forgotten(), all.size()))).isTrue();
    assertThat(end.starts()).isEqualTo(recording.starts());
    assertThat(end.factCounts()).isEqualTo(recording.factCounts());
    long first = end.steps().getFirst().event();
    assertThat(statesBefore(first, end)).isNotEmpty().isEqualTo(statesBefore(first, recording));
  }

  private static Map<String, String> statesBefore(long event, Recording recorded) {
    Map<String, String> states = new TreeMap<>();
    recorded.changes().stream()
        .filter(change -> change.event() < event)
        .forEach(change -> states.put(change.node() + " " + change.field(), change.text()));
    return states;
  }

  @Test
  @DisplayName("a crash says how many messages waited for the node")
  void unhandled() {
    play(
        new Runs()
            .fault(fault("pause", 10, 50, pause("n2")))
            .fault(fault("crash", 30, 5, crash("n2"))));
    say(15, 20);

    assertThat(recording.stops())
        .extracting(Stop::time, Stop::unhandled, Stop::writes)
        .containsExactly(tuple(30 * MILLI, 2L, 0L));
  }

  @Test
  @DisplayName("a crash says how many writes its disk lost: as many as the next life misses")
  void lostWrites() {
    Set<Long> numbers = new TreeSet<>();
    for (long seed = 1; seed <= 60; seed++) {
      DiskSettings disk =
          new DiskSettings(
              new Distribution.Constant(Duration.ofMillis(1)),
              new Share(seed % 2 == 0 ? 0.5 : 0),
              seed % 3 == 0,
              true);
      long lost = lostInCrash(new Runs().seed(seed).disk(disk));
      numbers.add(lost);
    }
    assertThat(numbers).containsExactly(0L, 1L, 2L, 3L);
  }

  /** Syncs one record, appends three more, and crashes. */
  private static long lostInCrash(Runs runs) {
    Stage stage = new Stage();
    Recording recording = new Recording();
    Simulation simulation = stage.play(runs, Options.DEFAULT.taping(recording));
    Journal<String> journal = stage.context("n1").disk().journal("log");
    journal.append("a");
    stage.context("n1").disk().sync(() -> {});
    simulation.runUntil(Duration.ofMillis(2));
    List.of("b", "c", "d").forEach(journal::append);
    simulation.crash(N1);
    simulation.restart(N1);

    Journal<String> next = stage.context("n1").disk().journal("log");
    long whole =
        LongStream.range(next.first(), next.size())
            .filter(i -> next.read(i) instanceof Stored.Value<String>)
            .count();
    long lost = recording.stops().getFirst().writes();
    assertThat(lost).isEqualTo(4 - whole);
    return lost;
  }
}
