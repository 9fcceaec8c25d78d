package dev.faultline.workload;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationListener;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.node.Machine;
import dev.faultline.node.OperationScope;
import dev.faultline.service.CustomOperation;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Drives one client: starts its operations up to the concurrency limit and times them out. */
final class ClientDriver {
  /** The pause after a failure, so that a closed loop that fails at once still advances time. */
  static final long PAUSE_AFTER_FAILURE = 1_000_000;

  /** The time between operations of a crashed closed-loop client that never got a response. */
  private static final long FALLBACK_INTERVAL = 100_000_000;

  private final Engine engine;
  private final Recorder recorder;
  private final Ledger ledger;
  private final Machine<?> machine;
  private final int index;
  private final Capacity capacity;
  private final int timedRequests;
  private final LogicalProcessIdAllocator processes;
  private final ProbeSource probes;
  private final Receiver onScheduled = this::scheduled;
  private final Deque<Scheduled> queue = new ArrayDeque<>();

  private final List<Unstarted> unstarted = new ArrayList<>();
  private OperationSource source;

  /** The time from which no more operations are scheduled. */
  private long end;

  private long timeout;

  // A linked list of the open operations, in order of start and therefore of deadline.
  private @Nullable OpenOperation oldest;
  private @Nullable OpenOperation newest;
  private int open;

  private boolean starting;

  /** Whether a schedule starts and abandons the operations. */
  private boolean isScheduled;

  private @Nullable Event timeoutEvent;
  private @Nullable Scheduled probe;
  private long probePause;
  private long attempts;
  private int successfulProbes;
  private boolean progressed;

  /** Receives the outcome of an operation of {@link #runInTurn}. */
  private @Nullable Consumer<Outcome<?>> onOutcome;

  /** Whether the client has crashed at least once, ending its operations. */
  private boolean hasCrashed;

  private long successes;
  private long successNanos;

  /** When an operation last ended without success. */
  private long lastFailureTime = -1;

  /** The operation that ended last. */
  private @Nullable Operation last;

  /** Creates the probes with which a client shows that the system has recovered. */
  interface ProbeSource {
    /** Returns how many must succeed, one after another. */
    int required();

    /** Creates a client's n-th probe, from 1, after this many have succeeded. */
    Record create(NodeId client, long attempt, int succeeded);
  }

  /** An operation and its scheduled time in virtual nanoseconds. */
  private record Scheduled(long time, Record operation) {}

  /** An operation that was still queued when the load ended; see {@link Ledger#dropQueued}. */
  private record Unstarted(
      Scheduled due,
      long droppedAt,
      long behind,
      long responseTime,
      long timeout,
      boolean clientDied) {}

  /** A started operation: both the handler that invokes it and the callback for its outcome. */
  private final class OpenOperation implements Runnable, Consumer<Outcome<Object>> {
    private final Scheduled due;
    private final long process = processes.acquire();
    private final long invoked = engine.now();
    private final long deadline = invoked + timedRequests * timeout;
    private final long incarnation = machine.incarnation();
    private final OperationLabels labels = new OperationLabels();
    private final @Nullable OperationScope scope = machine.newOperationScope();
    private final long id;
    private boolean isOpen;
    private @Nullable OpenOperation older;
    private @Nullable OpenOperation newer;

    OpenOperation(Scheduled due) {
      this.due = due;
      this.id = ledger.begin(machine.id(), process, due.operation(), due.time(), invoked);
    }

    @Override
    @SuppressWarnings("unchecked")
    public void run() {
      TraceListener tape = recorder.tape();
      if (tape != null) {
        tape.began(recorder.current(), id);
      }
      Invocation invocation =
          new Invocation(due.operation(), Math.max(0, deadline - engine.now()), labels, scope);
      if (machine.program() instanceof SessionPool<?> pool) {
        pool.invoke(invocation, this);
      } else if (machine.program() instanceof Client<?, ?, ?> client) {
        invocation.passTo(machine.id(), (Client<?, Object, Object>) client, this);
      }
    }

    @Override
    public void accept(Outcome<Object> outcome) {
      if (isOpen) {
        if (scope != null) {
          scope.close();
        }
        complete(this, ended(outcome));
      }
    }

    boolean hasLostItsClient() {
      return !machine.isUp() || machine.incarnation() != incarnation;
    }

    Operation ended(Outcome<?> outcome) {
      return new Operation(
          id, machine.id(), process, due.operation(), outcome, due.time(), invoked, engine.now());
    }

    Operation unsent(UnsentReason reason) {
      return ended(new Outcome.Unknown<>()).asUnsent(reason);
    }
  }

  ClientDriver(
      Engine engine,
      Recorder recorder,
      Ledger ledger,
      Machine<?> machine,
      int index,
      WorkloadSettings settings,
      int timedRequests,
      OperationSource source,
      ProbeSource probes) {
    this.engine = engine;
    this.recorder = recorder;
    this.ledger = ledger;
    this.machine = machine;
    this.index = index;
    this.capacity = settings.open();
    this.timedRequests = timedRequests;
    this.processes = new LogicalProcessIdAllocator(index, settings.clients());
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

  /** Returns how many operations a closed loop keeps open. */
  private int loops() {
    return capacity.isUnlimited() ? 1 : capacity.most();
  }

  private void scheduleNext(long pause) {
    long next = source.next(engine.now() + pause);
    if (next < end) {
      engine.scheduleOperation(next, index, onScheduled);
    }
  }

  private void scheduled(Event event) {
    if (engine.now() >= end) {
      return;
    }
    Scheduled due = new Scheduled(engine.now(), source.operation(Optional.ofNullable(last)));
    ledger.scheduled(due.time(), machine.id(), due.operation());
    if (!source.isClosedLoop()) {
      scheduleNext(0);
    }
    startOrQueue(due, event);
  }

  void skipNumbers(long count) {
    if (source instanceof RandomOperationSource generated) {
      generated.skipNumbers(count);
    }
  }

  /** Adds an explicit operation, which starts as if it had been listed. */
  void plan(PlannedOperation planned) {
    engine.scheduleOperation(
        planned.at().toNanos(),
        index,
        event -> {
          ledger.scheduled(engine.now(), machine.id(), planned.operation());
          startOrQueue(new Scheduled(engine.now(), planned.operation()), event);
        });
  }

  private void startOrQueue(Scheduled due, Event event) {
    if (hasCapacity() && !starting && queue.isEmpty()) {
      start(due, event);
    } else {
      queue.add(due);
      startSoon();
    }
  }

  private boolean hasCapacity() {
    if (probe != null && machine.program() instanceof SessionPool<?>) {
      // As with one client per session, the run goes on until open operations have ended.
      return open == 0;
    }
    return open < capacity.most();
  }

  private void startSoon() {
    if (!queue.isEmpty() && hasCapacity() && !starting) {
      starting = true;
      engine.scheduleOperation(engine.now(), index, this::startNext);
    }
  }

  private void startNext(Event event) {
    starting = false;
    dropExpired(!machine.isUp());
    Scheduled due = queue.poll();
    if (due != null) {
      start(due, event);
      startSoon();
    }
  }

  private void start(Scheduled due, Event event) {
    OpenOperation begun = new OpenOperation(due);
    if (!machine.isUp()) {
      complete(begun, begun.unsent(UnsentReason.CLIENT_DOWN));
      return;
    }
    link(begun);
    ledger.start(engine.now());
    if (!isScheduled) {
      armTimeout();
    }
    if (due.operation() instanceof CustomOperation custom) {
      machine.call(event, TypeName.of(custom.name()), custom, begun);
    } else {
      machine.call(event, due.operation(), begun);
    }
  }

  /** Fails the queued operations that timed out, noting whether they waited behind a failure. */
  private void dropExpired(boolean clientDied) {
    Scheduled first = queue.peek();
    while (first != null && first != probe && first.time() + timeout < engine.now()) {
      OpenOperation expired = new OpenOperation(queue.remove());
      Operation ended = expired.unsent(UnsentReason.WAITED_TOO_LONG);
      OperationFingerprint.add(recorder, ended);
      if (lastFailureTime < first.time()) {
        // The fingerprint has the general reason, and the history the specific one.
        ended = ended.asUnsent(UnsentReason.CLIENT_BUSY);
      }
      if (clientDied) {
        ledger.endWithClient(ended, false, expired.labels);
      } else {
        ledger.end(ended, false, expired.labels);
      }
      processes.release(expired.process);
      first = queue.peek();
    }
  }

  private void complete(OpenOperation operation, Operation ended) {
    Outcome<?> outcome = ended.outcome();
    close(operation, ended, false);
    last = ended;
    TraceListener tape = recorder.tape();
    if (tape != null && !isDownAfterCrash()) {
      tape.ended(recorder.current(), operation.id);
    }
    if (outcome instanceof Outcome.Ok<?>) {
      successes++;
      successNanos += engine.now() - operation.invoked;
    } else {
      lastFailureTime = engine.now();
    }
    if (!(outcome instanceof Outcome.Unknown<?>)) {
      processes.release(operation.process);
    }
    if (onOutcome != null) {
      onOutcome.accept(outcome);
    } else if (operation.due == probe) {
      progressed = outcome instanceof Outcome.Ok<?> && ++successfulProbes >= probes.required();
      if (!progressed && machine.isUp()) {
        engine.schedule(engine.now() + probePause, event -> probeAgain());
      }
    } else if (source.isClosedLoop() && open + queue.size() < loops()) {
      scheduleNext(pauseAfter(outcome));
    }
    startSoon();
  }

  /**
   * Returns how long a closed-loop client pauses before its next operation. A replay would start
   * that operation before a response that arrives at the same instant. A client limited to one open
   * operation still waits for the response; any other client would not, so it pauses for a
   * nanosecond.
   */
  private long pauseAfter(Outcome<?> outcome) {
    if (isDownAfterCrash()) {
      // Keep the usual pace, so that the ledger shows how much load was lost with the client.
      return successes == 0
          ? FALLBACK_INTERVAL
          : Math.max(PAUSE_AFTER_FAILURE, successNanos / successes);
    }
    if (outcome instanceof Outcome.Failed<?>) {
      return PAUSE_AFTER_FAILURE;
    }
    return capacity.most() == 1 ? 0 : 1;
  }

  private void close(OpenOperation operation, Operation ended, boolean isCutOff) {
    if (isDownAfterCrash()) {
      ledger.endAtCrash(ended, operation.isOpen, operation.labels);
    } else if (ended.outcome() instanceof Outcome.Unknown<?> && operation.hasLostItsClient()) {
      ledger.endWithClient(ended, operation.isOpen, operation.labels);
    } else if (isCutOff) {
      ledger.cutOff(ended, operation.labels, engine.now() - operation.due.time());
    } else {
      ledger.end(ended, operation.isOpen, operation.labels);
    }
    if (operation.isOpen) {
      unlink(operation);
    }
    OperationFingerprint.add(recorder, ended);
    if (recorder.tape() instanceof OperationListener listener) {
      listener.closed(ended);
    }
  }

  private void link(OpenOperation begun) {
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

  private void unlink(OpenOperation complete) {
    if (complete.older == null) {
      oldest = complete.newer;
    } else {
      complete.older.newer = complete.newer;
    }
    if (complete.newer == null) {
      newest = complete.older;
    } else {
      complete.newer.older = complete.older;
    }
    complete.isOpen = false;
    complete.older = null;
    complete.newer = null;
    open--;
  }

  /** Arms one timer for the oldest deadline; it is rescheduled if it fires early. */
  private void armTimeout() {
    if (timeoutEvent == null && oldest != null) {
      timeoutEvent = engine.schedule(oldest.deadline, this::onTimeout);
    }
  }

  private void onTimeout(Event event) {
    while (oldest != null && oldest.deadline <= engine.now()) {
      oldest.labels.timeOut();
      if (oldest.scope != null) {
        oldest.scope.abandon();
      }
      complete(oldest, oldest.ended(new Outcome.Unknown<>()));
    }
    if (oldest == null) {
      timeoutEvent = null;
    } else {
      engine.reschedule(event, oldest.deadline, engine.nextSequence());
    }
  }

  /** Starts an operation that never times out by itself. */
  void invokeNow(Record operation) {
    isScheduled = true;
    ledger.scheduled(engine.now(), machine.id(), operation);
    Event event = engine.detached(onScheduled);
    event.cause = 0;
    start(new Scheduled(engine.now(), operation), event);
    engine.release(event);
  }

  boolean hasOpenOperation() {
    return oldest != null;
  }

  /** Ends the open operations with an unknown outcome. */
  void abandon() {
    while (oldest != null) {
      complete(oldest, oldest.ended(new Outcome.Unknown<>()));
    }
  }

  /** Ends open operations with an unknown outcome, and fails the queued ones. */
  void crashed() {
    dropExpired(false);
    hasCrashed = true;
    abandon();
    while (!queue.isEmpty()) {
      OpenOperation queued = new OpenOperation(queue.remove());
      complete(queued, queued.unsent(UnsentReason.CLIENT_DOWN));
    }
  }

  private boolean isDownAfterCrash() {
    return hasCrashed && !machine.isUp();
  }

  /** Returns the scheduled times of the open operations whose client is still alive. */
  LongStream openScheduledTimes() {
    LongStream.Builder times = LongStream.builder();
    for (OpenOperation each = oldest; each != null; each = each.newer) {
      if (!each.hasLostItsClient()) {
        times.add(each.due.time());
      }
    }
    return times.build();
  }

  /** Continues with these operations after the fault phase, until {@link #endLoad}. */
  void continueWith(OperationSource more) {
    source = more;
    end = OperationSource.NEVER;
    begin();
  }

  /** Stops the load, and retries a probe write with this timeout per attempt until one succeeds. */
  void probe(long timeoutNanos, long pauseNanos) {
    probePause = pauseNanos;
    stop();
    timeout = timeoutNanos;
    probeAgain();
  }

  private void probeAgain() {
    Scheduled due =
        new Scheduled(engine.now(), probes.create(client(), ++attempts, successfulProbes));
    probe = due;
    queue.add(due);
    startSoon();
  }

  /** Runs operations one after another once the load has ended, and stops if one times out. */
  void runInTurn(Iterator<Record> operations, Runnable done) {
    if (!operations.hasNext()) {
      onOutcome = null;
      done.run();
      return;
    }
    onOutcome =
        outcome ->
            runInTurn(
                outcome instanceof Outcome.Unknown ? Collections.emptyIterator() : operations,
                done);
    queue.add(new Scheduled(engine.now(), operations.next()));
    startSoon();
  }

  /** Runs final operations once the load has ended, whatever their outcomes. */
  void runFinal(
      FinalOperations operations, long begin, Optional<Operation> previous, Runnable done) {
    Optional<Record> next = operations.next(previous, Duration.ofNanos(engine.now() - begin));
    if (next.isEmpty()) {
      onOutcome = null;
      done.run();
      return;
    }
    long due = engine.now() + operations.intervalAfter(next.get()).toNanos();
    onOutcome =
        outcome ->
            engine.schedule(
                Math.max(engine.now(), due),
                event -> runFinal(operations, begin, Optional.ofNullable(last), done));
    queue.add(new Scheduled(engine.now(), next.get()));
    startSoon();
  }

  /** Returns the probe that was scheduled last. */
  Optional<Record> lastProbe() {
    return Optional.ofNullable(probe).map(Scheduled::operation);
  }

  /** Returns whether this client's probe has succeeded. */
  boolean hasProgressed() {
    return progressed;
  }

  /** Returns whether this client is up and its probe has not succeeded yet. */
  boolean awaitsProbe() {
    return !progressed && machine.isUp();
  }

  /** Stops scheduling operations; queued ones still start. */
  void endLoad() {
    end = 0;
  }

  /** Stops the load and drops the queue, so nothing starts even if the machine restarts. */
  void stop() {
    endLoad();
    dropQueue();
  }

  private void dropQueue() {
    if (queue.isEmpty()) {
      return;
    }
    long behind = engine.now() - (oldest == null ? queue.element() : oldest.due).time();
    long responseTime =
        Math.max(
            oldest == null ? behind : engine.now() - oldest.invoked,
            last == null ? 0 : last.completed() - last.invoked());
    // Operations queue while a client is down, and the recovery restarts it at this moment.
    boolean clientDied = !machine.isUp() || machine.startedAt() == ledger.until();
    for (Scheduled due : queue) {
      if (due.time() < ledger.until()) {
        unstarted.add(new Unstarted(due, engine.now(), behind, responseTime, timeout, clientDied));
      }
    }
    queue.clear();
  }

  /** Ends the run: open operations get an unknown outcome, and queued ones never start. */
  void end() {
    dropQueue();
    while (oldest != null) {
      close(oldest, oldest.ended(new Outcome.Unknown<>()), true);
    }
    unstarted.forEach(this::recordUnstarted);
    unstarted.clear();
  }

  /**
   * Records in the ledger an operation that was still queued when the load ended. Such operations
   * get their ids last and are not hashed, so they do not change the run's fingerprint.
   */
  private void recordUnstarted(Unstarted dropped) {
    Scheduled due = dropped.due();
    long time = dropped.droppedAt();
    long process = processes.acquire();
    long id = ledger.begin(machine.id(), process, due.operation(), due.time(), time);
    UnsentReason reason = UnsentReason.LOAD_ENDED;
    Operation ended =
        new Operation(
            id,
            machine.id(),
            process,
            due.operation(),
            reason.outcome(),
            due.time(),
            time,
            time,
            Optional.of(reason));
    if (dropped.clientDied()) {
      ledger.endWithClient(ended, false, new OperationLabels());
    } else {
      ledger.dropQueued(ended, dropped.behind(), dropped.responseTime(), dropped.timeout());
    }
    processes.release(process);
  }
}
