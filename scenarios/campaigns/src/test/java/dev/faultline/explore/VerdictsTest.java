package dev.faultline.explore;

import static dev.faultline.explore.SearchAssertions.assertPasses;
import static dev.faultline.explore.SearchAssertions.assertViolates;
import static dev.faultline.explore.ToyNode.N1;
import static dev.faultline.explore.ToyNode.N2;
import static dev.faultline.explore.ToyProtocol.startingWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdict;
import dev.faultline.check.Verdicts;
import dev.faultline.disk.Journal;
import dev.faultline.explore.ToyNode.Note;
import dev.faultline.explore.ToyNode.Phase;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.explore.search.StepCoverage;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of check fails for a flawed protocol, and passes for the correct one. */
class VerdictsTest {
  private static final String NO_FAULTS = "explore: { timeouts: 1 }";
  private static final String AT_REST = NO_FAULTS + ", checks: [toy/rule]";
  private static final String WRITE = "{ at: 1ms, client: c1, write: { value: a } }";

  /** n1 sends two values, and n2 should end with the later one. */
  private static final class Updates extends ToyNode {
    private final boolean rejectsOlder;

    Updates(Context<Note> context, boolean rejectsOlder) {
      super(context);
      this.rejectsOlder = rejectsOlder;
    }

    static ToyProtocol protocol(boolean isCorrect) {
      return ToyProtocol.of(context -> new Updates(context, isCorrect));
    }

    @Override
    public void start() {
      if (isFirst()) {
        context.send(N2, new Note("value", 1));
        context.send(N2, new Note("value", 2));
      }
    }

    @Override
    public void receive(NodeId from, Note note) {
      if (note.number() > phase || !rejectsOlder) {
        enter(note.number());
      }
    }
  }

  private static ToyProtocol neverGoesBack(ToyProtocol protocol) {
    return protocol.and(spec -> spec.neverDecreases("grows", Phase.class, Phase::value));
  }

  @Test
  void invariant() {
    assertViolates(neverGoesBack(Updates.protocol(false)).with(NO_FAULTS), "toy/grows", 2);
    assertPasses(neverGoesBack(Updates.protocol(true)).with(NO_FAULTS));
    assertPasses(
        neverGoesBack(Updates.protocol(false)).with(NO_FAULTS + ", network: { fifo: true }"));
    assertViolates(
        neverGoesBack(Updates.protocol(true)).with("explore: { crashes: 1 }"), "toy/grows", 4);
  }

  @Test
  void invariantAtRest() {
    Predicate<Map<NodeId, Integer>> isStale = phases -> !phases.containsValue(2);
    assertViolates(Updates.protocol(false).neverAtRest(isStale).with(AT_REST), ToyProtocol.RULE, 2);
    assertPasses(Updates.protocol(true).neverAtRest(isStale).with(AT_REST));
  }

  @Test
  void anEndWithIgnoredMessagesInFlightIsConfirmed() {
    assertViolates(
        Updates.protocol(true).neverAtRest(phases -> phases.containsValue(2)).with(AT_REST),
        ToyProtocol.RULE,
        2);
  }

  /** The server answers a request, unless it decides to ignore it. */
  private static final class Requests extends ToyNode {
    private final Predicate<ToyNode> ignores;
    private Consumer<Outcome<RegisterResult>> done = outcome -> {};

    Requests(Context<Note> context, Predicate<ToyNode> ignores) {
      super(context);
      this.ignores = ignores;
    }

    static SearchCase ignoring(Predicate<ToyNode> ignores, String bounds) {
      return ToyProtocol.of(context -> new Requests(context, ignores))
          .with("operations: [" + WRITE + "], explore: { " + bounds + " }");
    }

    @Override
    public void start() {
      if (context.self().equals(N2)) {
        send(N1, "ready");
      }
    }

    @Override
    public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> whenDone) {
      done = whenDone;
      send(N1, "request");
    }

    @Override
    public void receive(NodeId from, Note note) {
      switch (note.text()) {
        case "ready" -> enter(1);
        case "reply" -> done.accept(new Outcome.Ok<>(new RegisterResult.Written()));
        default -> {
          if (!ignores.test(this)) {
            send(from, "reply");
          }
        }
      }
    }
  }

  @Test
  void deadlock() {
    assertViolates(Requests.ignoring(server -> server.phase == 1, ""), "deadlock", 3);
    assertPasses(Requests.ignoring(server -> server.phase == 1, "deadlock: false"));
    assertPasses(Requests.ignoring(server -> false, ""));
  }

  @Test
  void deadlockAfterALossNeedsThatBound() {
    assertThat(assertPasses(Requests.ignoring(server -> false, "")).assumptions())
        .anyMatch(line -> line.contains("--losses"));
    assertViolates(Requests.ignoring(server -> false, "losses: 1"), "deadlock", 3);
  }

  @Test
  void aSearchThatStopsHasCheckedTheDeadlocksOfItsDepth() {
    SearchCase stuck = Requests.ignoring(server -> true, "");
    int depth = stuck.explore().search().depth();

    Exploration limited =
        stuck.explore(
            new SearchLimits(depth, 1000, 1L << 28, Optional.empty(), 1),
            SearchListener.NONE,
            true);

    assertThat(limited.verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
  void anEndIsPreferredToAViolationThatTakesOneMoreStep(int values) {
    // The timer either ends the run in phase 1, or sends a message whose handler throws.
    ToyProtocol protocol =
        ToyProtocol.of(context ->
                new ToyNode(context) {
                  @Override
                  public void start() {
                    if (isFirst()) {
                      context.timer("choose", this::choose).restart(1);
                    }
                  }

                  private void choose() {
                    int choice = context.random().nextInt(values);
                    enter(choice + 1);
                    if (choice > 0) {
                      send(peer(), "throw");
                    }
                  }

                  @Override
                  public void receive(NodeId from, Note note) {
                    throw new IllegalStateException(note.text());
                  }
                })
            .neverAtRest(phases -> phases.get(N1) == 1);

    assertViolates(
        protocol.with("explore: { timeouts: 1 }, checks: [toy/rule]"), ToyProtocol.RULE, 1);
  }

  @Test
  void aFifoLinkLosesMessagesWithinItsBound() {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
                new ToyNode(context) {
                  @Override
                  public void start() {
                    if (isFirst()) {
                      send(peer(), "first");
                      send(peer(), "second");
                    }
                  }

                  @Override
                  public void receive(NodeId from, Note note) {
                    enter(note.text().equals("first") || phase == 1 ? 1 : 2);
                  }
                })
            .never(phases -> phases.get(N2) == 2);

    assertPasses(protocol.with("network: { fifo: true }, explore: { losses: 0 }"));
    assertViolates(
        protocol.with("network: { fifo: true }, explore: { losses: 1 }"), ToyProtocol.RULE, 2);
  }

  @Test
  void withoutOperationsTheirChecksAreListedAsNotEvaluated() {
    Exploration search =
        SearchCase.builtIn(
                "system: { protocol: raft, nodes: 1 }, explore: { operations: 0, timeouts: 1 }, operations: [{ at: 0s, client: c1, get: { key: k1 } }]")
            .explore();

    assertThat(search.neverEvaluated()).contains("linearizable");
    assertThat(search.assumptions()).anyMatch(line -> line.contains("further operations"));
  }

  @Test
  void deadlockAfterAMessageThatCameTooEarly() {
    assertViolates(Requests.ignoring(server -> server.phase == 0, ""), "deadlock", 3);
  }

  @Test
  void deadlockAfterAChoiceThatChangesNothing() {
    SearchCase searched = Requests.ignoring(server -> server.context.random().nextBoolean(), "");
    // Once the server is ready, its state never changes.
    String ready = ", schedule: [{ deliver: { message: Note, from: n2, to: n1 } }]";
    assertViolates(new SearchCase(searched.protocols(), searched.keys() + ready), "deadlock", 3);
  }

  @Test
  void aPendingSyncOrARunningTimerIsNotRest() {
    Consumer<ToyNode> syncs = node -> node.context.disk().sync(() -> node.enter(0));
    Consumer<ToyNode> waits = node -> node.context.timer("wait", () -> node.enter(0)).restart(1);
    for (Consumer<ToyNode> finish : List.of(syncs, waits)) {
      assertPasses(
          startingWith(inTurn(finish, node -> node.enter(1)))
              .neverAtRest(phases -> phases.containsValue(1))
              .with(AT_REST));
    }
  }

  @Test
  void aDeliveryThatOnlyReportsAFactIsNotSkipped() {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void start() {
                send(peer(), "hello");
              }

              @Override
              public void receive(NodeId from, Note note) {
                context.report(new Phase(1));
              }
            });
    assertViolates(
        protocol.never(phases -> phases.containsValue(1)).with(NO_FAULTS), ToyProtocol.RULE, 1);
  }

  /** Forbids some of the facts that the simulator reports by itself. */
  private static final class SimulatorRule extends NamedInvariant {
    private final Predicate<Fact> isBad;

    SimulatorRule(Predicate<Fact> isBad) {
      super(ToyProtocol.RULE, "", List.of(Crashed.class, Emitted.class));
      this.isBad = isBad;
    }

    @Override
    public List<Class<?>> watches() {
      return List.of(Note.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (isBad.test(fact)) {
        violated(verdicts, "forbidden");
      }
    }
  }

  @Test
  void invariantsSeeCrashes() {
    ToyProtocol protocol =
        Updates.protocol(true).checking(() -> new SimulatorRule(Crashed.class::isInstance));
    assertViolates(protocol.with("explore: { crashes: 1 }"), ToyProtocol.RULE, 1);
    assertPasses(protocol.with(NO_FAULTS));
  }

  @Test
  void invariantsSeeWhatIsSentBeforeItsSync() {
    Consumer<ToyNode> write = node -> node.context.disk().cell("vote").write(1);
    Consumer<ToyNode> send = node -> node.send(N2, "vote");
    Supplier<Invariant> rule =
        () -> new SimulatorRule(fact -> !((Emitted<?>) fact).unsynced().isEmpty());
    assertViolates(
        startingWith(node ->
                node.context.timer("vote", () -> inTurn(write, send).accept(node)).restart(1))
            .checking(rule)
            .with(NO_FAULTS),
        ToyProtocol.RULE,
        1);
    assertPasses(
        startingWith(inTurn(write, node -> node.context.disk().sync(() -> send.accept(node))))
            .checking(rule)
            .with(NO_FAULTS));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void deadlinesMatterToANodeThatReadsItsClock(int nanos) {
    ToyProtocol protocol =
        startingWith(node -> {
          long start = node.context.nanoTime();
          node.context
              .timer("wait", () -> node.enter((int) (node.context.nanoTime() - start)))
              .restart(1L + node.context.random().nextInt(2));
        });
    assertThat(
            protocol
                .never(phases -> phases.containsValue(nanos))
                .with(NO_FAULTS)
                .explore()
                .verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", schedule: [{ fire: { timer: a, node: n1 }, random: 1 }]"})
  void randomIdsDoNotCollide(String schedule) {
    ToyProtocol protocol =
        startingWith(node -> {
          Set<Long> ids = new HashSet<>();
          for (String name : List.of("a", "b")) {
            node.context
                .timer(name, () -> node.enter(ids.add(node.context.random().nextLong()) ? 0 : 1))
                .restart(1);
          }
        });
    assertPasses(
        protocol
            .never(phases -> phases.containsValue(1))
            .with("explore: { timeouts: 2 }" + schedule));
  }

  /** Only the history remembers what the first read returned. The write never ends. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLaterReadIsCheckedAgainstEachResultOfAnEarlierOne(boolean choiceOfOldValue) {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void invoke(
                  RegisterOperation operation, Consumer<Outcome<RegisterResult>> done) {
                if (operation instanceof RegisterOperation.Read) {
                  boolean isOld = context.random().nextBoolean() == choiceOfOldValue;
                  done.accept(
                      new Outcome.Ok<>(
                          new RegisterResult.Found(isOld ? Optional.empty() : Optional.of("a"))));
                }
              }
            });
    String read = "{ at: 2ms, client: c2, read: {} }";
    assertViolates(
        protocol.with(
            "explore: { deadlock: false }, checks: [linearizable], schedule: [{ invoke: c1 }], operations: [%s, %s, %s]"
                .formatted(WRITE, read, read)),
        "linearizable",
        3);
  }

  @Test
  void exception() {
    assertViolates(Requests.ignoring(server -> 1 / (1 - server.phase) == 0, ""), "exception", 3);
  }

  @Test
  void choicesAreEnumeratedOrReportedAsFixed() {
    Predicate<ToyNode> rare = server -> server.context.random().ints(3, 0, 8).sum() == 21;
    assertViolates(Requests.ignoring(rare, ""), "deadlock", 3);
    assertThat(assertPasses(Requests.ignoring(rare, "fixedChoices: true")).assumptions())
        .anyMatch(line -> line.contains("fixed by seed"));
  }

  @Test
  void choicesOfAStartAreEnumerated() {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void start() {
                enter(context.random().nextInt(3));
                context.timer("idle", () -> enter(0)).restart(1);
              }
            });
    assertViolates(
        protocol.never(Map.of(N1, 2, N2, 1)::equals).with(NO_FAULTS), ToyProtocol.RULE, 2);
    assertThat(protocol.with(NO_FAULTS).views(true)).hasSize(9);
  }

  /** Writes go to n1, which copies them to n2. Reads go to n2. */
  private static final class Replicas extends ToyNode {
    private final boolean waitsForCopy;
    private Optional<String> value = Optional.empty();
    private Consumer<Outcome<RegisterResult>> done = outcome -> {};

    Replicas(Context<Note> context, boolean waitsForCopy) {
      super(context);
      this.waitsForCopy = waitsForCopy;
    }

    static SearchCase readBy(String reader, boolean waitsForCopy, String check) {
      return ToyProtocol.of(context -> new Replicas(context, waitsForCopy))
          .with(
              "explore: {}, checks: [%s], skipChecks: [%s], operations: [%s, { at: 2ms, client: %s, read: {} }]"
                  .formatted(
                      check, check.equals("linearizable") ? "" : "linearizable", WRITE, reader));
    }

    @Override
    public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> whenDone) {
      done = whenDone;
      boolean isRead = operation instanceof RegisterOperation.Read;
      send(isRead ? N2 : N1, isRead ? "read" : "write");
    }

    @Override
    public void receive(NodeId from, Note note) {
      NodeId writer = NodeId.of("c1");
      switch (note.text()) {
        case "write" -> {
          send(N2, "copy");
          if (!waitsForCopy) {
            send(writer, "written");
          }
        }
        case "copy" -> {
          value = Optional.of("a");
          if (waitsForCopy) {
            send(writer, "written");
          }
        }
        case "read" -> send(from, value.orElse(""));
        case "written" -> done.accept(new Outcome.Ok<>(new RegisterResult.Written()));
        default ->
            done.accept(
                new Outcome.Ok<>(
                    new RegisterResult.Found(
                        Optional.of(note.text()).filter(text -> !text.isEmpty()))));
      }
    }
  }

  @Test
  void linearizability() {
    assertViolates(Replicas.readBy("c2", false, "linearizable"), "linearizable", 6);
    assertPasses(Replicas.readBy("c2", true, "linearizable"));
  }

  @Test
  void weakerModel() {
    assertViolates(Replicas.readBy("c1", false, "read-your-writes"), "read-your-writes", 6);
    assertPasses(Replicas.readBy("c1", true, "read-your-writes"));
    assertPasses(Replicas.readBy("c2", false, "read-your-writes"));
  }

  @Test
  void coverageGoals() {
    Exploration found =
        assertPasses(
            Updates.protocol(true)
                .and(spec -> spec.maySee("phase", Phase.class).maySee("draw", ToyNode.Drew.class))
                .with(NO_FAULTS));
    assertThat(found.reachedGoals()).containsExactly("toy/phase");
    assertThat(found.missedGoals()).containsExactly("toy/draw");
  }

  /** Compares the events of two facts in a row. */
  private static final class EventRule extends NamedInvariant {
    private final boolean needsSameEvent;
    private @Nullable Sighting previous;

    EventRule(boolean needsSameEvent) {
      super(ToyProtocol.RULE, "", List.of(Phase.class));
      this.needsSameEvent = needsSameEvent;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (previous != null && (previous.event() == verdicts.sighting().event()) != needsSameEvent) {
        violated(verdicts, "wrong event");
      }
      previous = verdicts.sighting();
    }
  }

  @Test
  void aViolationThatTheEngineDoesNotConfirmIsUndecided() {
    Exploration found =
        Updates.protocol(true).checking(() -> new EventRule(false)).with(NO_FAULTS).explore();
    assertThat(found.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(found.doubts()).singleElement().asString().contains("numbers of events");
  }

  @Test
  void anInvariantThatComparesEventsCanFail() {
    assertViolates(
        Updates.protocol(true).checking(() -> new EventRule(true)).with(NO_FAULTS),
        ToyProtocol.RULE,
        2);
  }

  @Test
  void aSearchThatEvaluatesNothingIsUndecided() {
    ToyProtocol silent =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void start() {
                context.timer("once", () -> {}).restart(1);
              }
            });
    assertThat(silent.with(NO_FAULTS).explore().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThatThrownBy(silent.with("explore: { duplicates: 1 }")::explore)
        .hasMessageStartingWith("nothing can happen");
  }

  /** The hash cannot read the result of {@link Consumer#andThen}. */
  private static Consumer<ToyNode> inTurn(Consumer<ToyNode> first, Consumer<ToyNode> second) {
    return node -> {
      first.accept(node);
      second.accept(node);
    };
  }

  /** n1 counts its starts on its disk, so its state after a schedule depends on every crash. */
  @Test
  void aSearchContinuesWithTheDiskThatItsScheduleLeft() {
    ToyProtocol protocol =
        startingWith(node -> {
          Journal<Integer> starts = node.context.disk().journal("starts");
          starts.append(0);
          node.context.disk().sync(() -> node.enter((int) starts.size()));
        });
    String restart = "{ sync: n1 }, { crash: { node: n1 } }, { start: n1 }";
    String keys =
        "explore: { crashes: 1, slowDisks: [] }, schedule: [%s, %s, { sync: n1 }]"
            .formatted(restart, restart);

    assertThat(protocol.never(phases -> phases.containsValue(4)).with(keys).explore().verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertPasses(protocol.never(phases -> phases.containsValue(5)).with(keys));
  }

  @Test
  void aCrashDropsOnlyTheMessagesOfItsOwnFifoLinks() {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void start() {
                Journal<Integer> starts = context.disk().journal("starts");
                if (isFirst() && starts.size() > 0) {
                  send(N2, "restarted");
                }
                starts.append(0);
                context.disk().sync(() -> {});
              }

              @Override
              public void invoke(
                  RegisterOperation operation, Consumer<Outcome<RegisterResult>> done) {
                send(N1, "request");
                send(N2, "request");
              }

              @Override
              public void receive(NodeId from, Note note) {
                enter(10 * phase + (from.equals(N1) ? 1 : 2));
              }
            });
    String keys =
        "explore: { crashes: 1, mayCrash: [n1], slowDisks: [], deadlock: false },"
            + " network: { fifo: true },"
            + " schedule: [{ invoke: c1 }], operations: ["
            + WRITE
            + "]";

    assertThat(protocol.never(Map.of(N1, 0, N2, 12)::equals).with(keys).explore().verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPassNeedsAnOperationThatSucceeds(boolean succeeds) {
    ToyProtocol protocol =
        ToyProtocol.of(context ->
            new ToyNode(context) {
              @Override
              public void invoke(
                  RegisterOperation operation, Consumer<Outcome<RegisterResult>> done) {
                enter(1);
                done.accept(
                    succeeds
                        ? new Outcome.Ok<>(new RegisterResult.Written())
                        : new Outcome.Failed<>("refused"));
              }
            });

    assertThat(protocol.with("explore: {}, operations: [" + WRITE + "]").explore().verdict())
        .isEqualTo(succeeds ? Verdict.PASS : Verdict.UNDECIDED);
  }

  @Test
  void withoutBoundsOrOperationsAPassNeedsAMessageThatArrives() {
    Consumer<ToyNode> choose = node -> node.enter(node.context.random().nextInt(2));

    assertPasses(startingWith(inTurn(choose, node -> node.send(N2, "hello"))).with("explore: {}"));
    assertThatThrownBy(startingWith(choose).with("explore: {}")::explore)
        .hasMessageStartingWith("nothing can happen");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSearchNotesTheClocksAndDrawsThatNodesUse(boolean usesThem) {
    ToyProtocol protocol =
        startingWith(node -> {
          node.context.timer("once", () -> node.enter(1)).restart(1);
          node.context.timer("never", () -> node.enter(2)).restart(1);
          if (usesThem) {
            node.context.send(
                N2,
                new Note(
                    node.context.nanoTime() + " " + node.context.random().nextLong(),
                    node.context.random().nextInt(2)));
          }
        });

    StepCoverage steps =
        assertPasses(protocol.with("explore: { timers: { once: 1 } }")).search().steps();

    assertThat(steps.runningTimers()).containsExactly("never", "once");
    assertThat(steps.firedTimers()).containsExactly("once");
    assertThat(steps.hasChoices()).isEqualTo(usesThem);
    assertThat(steps.clockReaders())
        .isEqualTo(steps.withFixedDraws())
        .isEqualTo(usesThem ? List.of(N1) : List.of());
  }
}
