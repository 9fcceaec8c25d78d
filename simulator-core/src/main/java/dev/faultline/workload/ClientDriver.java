package dev.faultline.workload;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.node.Machine;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.Tape;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Makes one client perform its operations, so many at a time, each within the time limit. */
final class ClientDriver {
  /** A closed loop whose operations fail at once must not stop time. */
  private static final long PAUSE_AFTER_FAILURE = 1_000_000;

  /** Between the operations of a closed loop whose client crashed before its first answer. */
  private static final long UNKNOWN_PACE = 100_000_000;

  private final Engine engine;
  private final Recorder recorder;
  private final Ledger ledger;
  private final Machine<?> machine;
  private final int index;
  private final Capacity capacity;
  private final Processes processes;
  private final LongFunction<Record> probes;
  private final Receiver whenDue = this::due;
  private final Deque<Due> queue = new ArrayDeque<>();

  private final List<Leftover> leftovers = new ArrayList<>();
  private OperationSource source;

  /** Nothing is due from then on. */
  private long end;

  private long timeout;

  // What is open, in the order of starts and so of deadlines.
  private @Nullable Open oldest;
  private @Nullable Open newest;
  private int open;

  private boolean starting;
  private @Nullable Event watchdog;
  private @Nullable Due probe;
  private long attempts;
  private boolean progressed;

  /** Has a crash ended its operations? */
  private boolean hasCrashed;

  private long answers;
  private long answerNanos;

  /** When an operation last ended without success. */
  private long troubled = -1;

  /** The operation that ended last. */
  private @Nullable Operation last;

  /**
   * An operation and when it was due.
   *
   * @param time virtual nanoseconds
   */
  private record Due(long time, Record operation) {}

  /** An operation that was still queued when the load ended; see {@link Ledger#cutOff}. */
  private record Leftover(Due due, long droppedAt, long behind, long timeout, boolean clientDied) {}

  /** An operation whose turn has come: the handler that starts it, and who hears its outcome. */
  private final class Open implements Runnable, Consumer<Outcome<Object>> {
    private final Due due;
    private final long process = processes.take();
    private final long invoked = engine.now();
    private final long deadline = invoked + timeout;
    private final long incarnation = machine.incarnation();
    private final long id;
    private boolean isOpen;
    private @Nullable Open older;
    private @Nullable Open newer;

    Open(Due due) {
      this.due = due;
      this.id = ledger.begin(machine.id(), process, due.operation(), due.time(), invoked);
    }

    @Override
    @SuppressWarnings("unchecked")
    public void run() {
      Tape tape = recorder.tape();
      if (tape != null) {
        tape.began(recorder.current(), id);
      }
      if (machine.program() instanceof Client<?, ?, ?> client) {
        ((Client<?, Object, Object>) client)
            .invoke(due.operation(), Math.max(0, deadline - engine.now()), this);
      }
    }

    @Override
    public void accept(Outcome<Object> outcome) {
      if (isOpen) {
        over(this, outcome);
      }
    }

    boolean hasLostItsClient() {
      return !machine.isUp() || machine.incarnation() != incarnation;
    }

    Operation ended(Outcome<?> outcome) {
      return new Operation(
          id, machine.id(), process, due.operation(), outcome, due.time(), invoked, engine.now());
    }
  }

  /**
   * @param index the place of the client among all, from 0
   * @param probes the n-th attempt to show that the system works, from 1
   */
  ClientDriver(
      Engine engine,
      Recorder recorder,
      Ledger ledger,
      Machine<?> machine,
      int index,
      WorkloadSettings settings,
      OperationSource source,
      LongFunction<Record> probes) {
    this.engine = engine;
    this.recorder = recorder;
    this.ledger = ledger;
    this.machine = machine;
    this.index = index;
    this.capacity = settings.open();
    this.processes = new Processes(index, settings.clients());
    this.source = source;
    this.probes = probes;
    this.timeout = settings.timeout().toNanos();
    this.end = ledger.until();
  }

  NodeId client() {
    return machine.id();
  }

  boolean isUp() {
    return machine.isUp();
  }

  void begin() {
    int first = source.isClosedLoop() ? loops() - open - queue.size() : 1;
    for (int i = 0; i < first; i++) {
      scheduleNext(0);
    }
  }

  /** How many operations a closed loop keeps open. */
  private int loops() {
    return capacity.isUnlimited() ? 1 : capacity.most();
  }

  private void scheduleNext(long pause) {
    long next = source.next(engine.now() + pause);
    if (next < end) {
      engine.scheduleOperation(next, index, whenDue);
    }
  }

  private void due(Event event) {
    if (engine.now() >= end) {
      return;
    }
    Due due = new Due(engine.now(), source.operation(Optional.ofNullable(last)));
    ledger.fellDue(due.time(), machine.id(), due.operation());
    if (!source.isClosedLoop()) {
      scheduleNext(0);
    }
    if (hasRoom() && !starting && queue.isEmpty()) {
      start(due, event);
    } else {
      queue.add(due);
      startSoon();
    }
  }

  private boolean hasRoom() {
    if (probe != null && machine.program() instanceof SessionPool<?>) {
      // As with one client per session, the run goes on until open operations have ended.
      return open == 0;
    }
    return open < capacity.most();
  }

  private void startSoon() {
    if (!queue.isEmpty() && hasRoom() && !starting) {
      starting = true;
      engine.scheduleOperation(engine.now(), index, this::startNext);
    }
  }

  private void startNext(Event event) {
    starting = false;
    dropExpired(!machine.isUp());
    Due due = queue.poll();
    if (due != null) {
      start(due, event);
      startSoon();
    }
  }

  private void start(Due due, Event event) {
    Open begun = new Open(due);
    if (!machine.isUp()) {
      over(begun, new Outcome.Failed<>(Operation.CLIENT_DOWN));
      return;
    }
    link(begun);
    ledger.start(engine.now());
    watch();
    machine.call(event, due.operation(), begun);
  }

  /**
   * What waited for its client longer than the time limit never starts. Whom that speaks against
   * depends on what it waited for.
   */
  private void dropExpired(boolean clientDied) {
    Due first = queue.peek();
    while (first != null && first != probe && first.time() + timeout < engine.now()) {
      Open expired = new Open(queue.remove());
      Operation ended = expired.ended(new Outcome.Failed<>(Operation.WAITED_TOO_LONG));
      recorder.add(engine.now(), ended);
      if (troubled < first.time()) {
        // Named only after it was hashed: fingerprints of older versions do not know it.
        ended = expired.ended(new Outcome.Failed<>(Operation.CLIENT_BUSY));
      }
      if (clientDied) {
        ledger.endWithClient(ended, false);
      } else {
        ledger.end(ended, false);
      }
      processes.giveBack(expired.process);
      first = queue.peek();
    }
  }

  private void over(Open which, Outcome<?> outcome) {
    last = close(which, outcome, false);
    Tape tape = recorder.tape();
    if (tape != null && !isDead()) {
      tape.ended(recorder.current(), which.id);
    }
    if (outcome instanceof Outcome.Ok<?>) {
      answers++;
      answerNanos += engine.now() - which.invoked;
    } else {
      troubled = engine.now();
    }
    if (!(outcome instanceof Outcome.Unknown<?>)) {
      processes.giveBack(which.process);
    }
    if (which.due == probe) {
      progressed = outcome instanceof Outcome.Ok<?>;
      if (!progressed && machine.isUp()) {
        engine.schedule(engine.now() + PAUSE_AFTER_FAILURE, event -> probeAgain());
      }
    } else if (source.isClosedLoop() && open + queue.size() < loops()) {
      scheduleNext(pauseAfter(outcome));
    }
    startSoon();
  }

  /**
   * In a replay, what is due at this instant comes before the answer that it followed. With room
   * for one operation it waits for that answer; with more it would not, so it is due a nanosecond
   * later.
   */
  private long pauseAfter(Outcome<?> outcome) {
    if (isDead()) {
      // At its usual pace, so that the ledger shows how much load was lost with the client.
      return answers == 0 ? UNKNOWN_PACE : Math.max(PAUSE_AFTER_FAILURE, answerNanos / answers);
    }
    if (outcome instanceof Outcome.Failed<?>) {
      return PAUSE_AFTER_FAILURE;
    }
    return capacity.most() == 1 ? 0 : 1;
  }

  private Operation close(Open which, Outcome<?> outcome, boolean isCutOff) {
    Operation ended = which.ended(outcome);
    if (isDead()) {
      ledger.endAtCrash(ended, which.isOpen);
    } else if (outcome instanceof Outcome.Unknown<?> && which.hasLostItsClient()) {
      ledger.endWithClient(ended, which.isOpen);
    } else if (isCutOff) {
      ledger.cutOff(ended, true, engine.now() - which.due.time(), timeout);
    } else {
      ledger.end(ended, which.isOpen);
    }
    if (which.isOpen) {
      unlink(which);
    }
    recorder.add(engine.now(), ended);
    return ended;
  }

  private void link(Open begun) {
    begun.isOpen = true;
    begun.older = newest;
    if (newest == null) {
      oldest = begun;
    } else {
      newest.newer = begun;
    }
    newest = begun;
    open++;
  }

  private void unlink(Open over) {
    if (over.older == null) {
      oldest = over.newer;
    } else {
      over.older.newer = over.newer;
    }
    if (over.newer == null) {
      newest = over.older;
    } else {
      over.newer.older = over.older;
    }
    over.isOpen = false;
    over.older = null;
    over.newer = null;
    open--;
  }

  /** One entry in the queue watches over all time limits; it moves on when it comes up early. */
  private void watch() {
    if (watchdog == null && oldest != null) {
      watchdog = engine.schedule(oldest.deadline, this::limitReached);
    }
  }

  private void limitReached(Event event) {
    while (oldest != null && oldest.deadline <= engine.now()) {
      over(oldest, new Outcome.Unknown<>());
    }
    if (oldest == null) {
      watchdog = null;
    } else {
      engine.reschedule(event, oldest.deadline, engine.nextSequence());
    }
  }

  /** What is open has an unknown outcome, and what is queued is lost with the process. */
  void crashed() {
    dropExpired(false);
    hasCrashed = true;
    while (oldest != null) {
      over(oldest, new Outcome.Unknown<>());
    }
    while (!queue.isEmpty()) {
      over(new Open(queue.remove()), new Outcome.Failed<>(Operation.CLIENT_DOWN));
    }
  }

  private boolean isDead() {
    return hasCrashed && !machine.isUp();
  }

  /** When the open operations were due that a live client waits for. */
  LongStream openSince() {
    LongStream.Builder times = LongStream.builder();
    for (Open each = oldest; each != null; each = each.newer) {
      if (!each.hasLostItsClient()) {
        times.add(each.due.time());
      }
    }
    return times.build();
  }

  /** The faults are over, and these operations follow, until {@link #endLoad}. */
  void goOn(OperationSource more) {
    source = more;
    end = OperationSource.NEVER;
    begin();
  }

  /**
   * The faults are over: as soon as there is room for it, shows that the system works.
   *
   * @param patience how long each attempt is kept up, nanoseconds
   */
  void probe(long patience) {
    rest();
    timeout = patience;
    probeAgain();
  }

  private void probeAgain() {
    Due due = new Due(engine.now(), probes.apply(++attempts));
    probe = due;
    queue.add(due);
    startSoon();
  }

  /** Has this client shown that the system works? */
  boolean hasProgressed() {
    return progressed;
  }

  /** Has this client not yet shown that the system works, though it could? */
  boolean isStuck() {
    return !progressed && machine.isUp();
  }

  /** Nothing more falls due. */
  void endLoad() {
    end = 0;
  }

  /** Begins nothing any more, not even if its machine comes back. */
  void rest() {
    endLoad();
    dropQueue();
  }

  private void dropQueue() {
    if (queue.isEmpty()) {
      return;
    }
    long behind = engine.now() - (oldest == null ? queue.element() : oldest.due).time();
    // Before semantics 3 a queue outlives its client, which the recovery restarts at this moment.
    boolean clientDied = !machine.isUp() || machine.startedAt() == ledger.until();
    for (Due due : queue) {
      if (due.time() < ledger.until()) {
        leftovers.add(new Leftover(due, engine.now(), behind, timeout, clientDied));
      }
    }
    queue.clear();
  }

  /** The run is over: what is open has an unknown outcome, and what is queued never starts. */
  void end() {
    dropQueue();
    while (oldest != null) {
      close(oldest, new Outcome.Unknown<>(), true);
    }
    leftovers.forEach(this::enter);
    leftovers.clear();
  }

  /** Leftovers get their ids last and are not hashed, so they change no fingerprint. */
  private void enter(Leftover leftover) {
    Due due = leftover.due();
    long time = leftover.droppedAt();
    long process = processes.take();
    long id = ledger.begin(machine.id(), process, due.operation(), due.time(), time);
    Outcome<?> outcome = new Outcome.Failed<>(Operation.LOAD_ENDED);
    Operation ended =
        new Operation(id, machine.id(), process, due.operation(), outcome, due.time(), time, time);
    if (leftover.clientDied()) {
      ledger.endWithClient(ended, false);
    } else {
      ledger.cutOff(ended, false, leftover.behind(), leftover.timeout());
    }
    processes.giveBack(process);
  }
}
