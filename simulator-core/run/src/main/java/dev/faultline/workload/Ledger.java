package dev.faultline.workload;

import dev.faultline.history.ClassCounts;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.History;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accounts for each scheduled operation with exactly one {@link LedgerEntry}, kept or counted. */
public final class Ledger {
  private final SortedMap<Long, LedgerEntry> interrupted = new TreeMap<>();
  private final History history = new History();
  private final List<PlannedOperation> recording = new ArrayList<>();
  private final long end;
  private final @Nullable Counter counter;
  private final boolean keepsHistory;
  private final FaultTimes faults;
  private final OverdueOperationPolicy ages;
  private final LateOutcomePolicy late;
  private long scheduled;
  private long begun;
  private @Nullable ScheduledOperationCounts cohorts;
  private long owed;
  private long scheduledInFaultPhase;

  private boolean anySucceeded;
  private @Nullable Consumer<Operation> listener;

  /**
   * Creates a ledger for a run without faults.
   *
   * @param end the end of the fault phase, in virtual nanoseconds
   * @param counter receives the operations; if it is present, no history is kept
   */
  public Ledger(long end, Optional<? extends Counter> counter) {
    this(end, counter, counter.isEmpty(), new FaultTimes());
  }

  /** Creates a ledger that knows the times of faults, and can both count and keep operations. */
  public Ledger(
      long end, Optional<? extends Counter> counter, boolean keepsHistory, FaultTimes faults) {
    this.end = end;
    this.counter = counter.orElse(null);
    this.keepsHistory = keepsHistory;
    this.faults = faults;
    this.ages = new OverdueOperationPolicy(end);
    this.late = new LateOutcomePolicy(end, ages);
  }

  void scheduled(long time, NodeId client, Record operation) {
    scheduled++;
    if (time < end) {
      owed++;
      scheduledInFaultPhase++;
      if (keepsHistory) {
        recording.add(new PlannedOperation(Duration.ofNanos(time), client, operation));
      }
    }
    if (cohorts != null) {
      cohorts.scheduled(time);
    }
  }

  /** Registers an operation that has left its client's queue, and returns its id. */
  long begin(NodeId client, long process, Record operation, long intended, long now) {
    if (keepsHistory) {
      history.start(client, process, operation, intended, now);
    }
    return begun++;
  }

  /** Records that the operation just registered is sent to the system. */
  void start(long now) {
    if (counter != null) {
      counter.started(now);
    }
  }

  /** Records an operation that ended normally: with a result, an error or its timeout. */
  void end(Operation operation, boolean started, OperationLabels labels) {
    anySucceeded |= operation.outcome() instanceof Outcome.Ok<?>;
    boolean hadStalled = late.isSuccessOfRecovery(operation);
    if (hadStalled || late.isLossOfRecovery(operation)) {
      OptionalLong age = OptionalLong.of(end - operation.intended());
      interrupt(
          new LedgerEntry(operation, OperationClass.OPEN_AT_END, hadStalled, age), started, labels);
      return;
    }
    if (labels.isRefused() && operation.outcome() instanceof Outcome.Failed<?>) {
      // It took as long as a success would have.
      ages.recordSuccess(operation, faults.first());
      late.addRefusal(operation);
      interrupt(LedgerEntry.of(operation, OperationClass.REFUSED), started, labels);
      return;
    }
    LedgerEntry entry = LedgerEntry.of(operation);
    if (entry.type() == OperationClass.REFUSED) {
      late.addRefusal(operation);
    } else if (entry.counted()) {
      late.add(operation, entry.isLost());
    }
    if (entry.succeeded()) {
      ages.recordSuccess(operation, faults.first());
    }
    enter(entry, started, labels);
  }

  /** See {@link LateOutcomePolicy#endFaultPhase}. */
  void endFaultPhase(long[] scheduledTimes, FaultPhaseEnd state) {
    late.endFaultPhase(scheduledTimes, state);
  }

  /** Records an operation that ended without a result some time after its client crashed. */
  void endWithClient(Operation operation, boolean started, OperationLabels labels) {
    interrupt(LedgerEntry.of(operation, OperationClass.CLIENT_DIED), started, labels);
  }

  /**
   * Records an operation that ended because its client crashed. It counts against availability only
   * if it had already waited far longer than normal.
   */
  void endAtCrash(Operation operation, boolean started, OperationLabels labels) {
    boolean counted =
        operation.completed() - Math.max(operation.intended(), faults.first()) >= ages.overdue();
    interrupt(
        new LedgerEntry(operation, OperationClass.CLIENT_DIED, counted, OptionalLong.empty()),
        started,
        labels);
  }

  /** Records an operation that was open when the run ended, so long after it was scheduled. */
  void cutOff(Operation operation, OperationLabels labels, long age) {
    boolean isLost = age >= ages.grace();
    interrupt(
        new LedgerEntry(operation, OperationClass.OPEN_AT_END, isLost, OptionalLong.of(age)),
        /* started= */ true,
        labels);
  }

  /**
   * Records an operation that was queued when the load ended. Times are in nanoseconds.
   *
   * @param behind since it, or the oldest operation ahead of it, was scheduled
   * @param responseTime that of its client's latest operations
   */
  void dropQueued(Operation operation, long behind, long responseTime, long timeout) {
    boolean neverStarted = behind >= Math.min(ages.backlog(), timeout);
    interrupt(
        new LedgerEntry(
            operation,
            neverStarted ? OperationClass.NEVER_STARTED : OperationClass.OPEN_AT_END,
            neverStarted || behind >= ages.queueGrace(responseTime),
            OptionalLong.of(behind)),
        /* started= */ false,
        new OperationLabels());
  }

  private void interrupt(LedgerEntry entry, boolean started, OperationLabels labels) {
    if (keepsHistory) {
      interrupted.put(entry.operation().id(), entry);
    }
    enter(entry, started, labels);
  }

  private void enter(LedgerEntry entry, boolean started, OperationLabels labels) {
    Operation operation = entry.operation();
    labels.end();
    if (operation.intended() < end) {
      owed--;
    }
    if (cohorts != null) {
      cohorts.ended(operation);
    }
    if (keepsHistory) {
      history.end(operation);
    }
    if (counter != null) {
      counter.ended(entry, started, labels);
    }
    if (listener != null) {
      listener.accept(operation);
    }
  }

  /** Passes each operation to a listener when it ends. */
  public void onEnd(Consumer<Operation> listener) {
    this.listener = listener;
  }

  /**
   * Returns, by operation id, the entries whose {@link OperationClass} does not follow from their
   * outcome, because a client crash or the end of a phase interrupted them, or a label refused
   * them.
   */
  public SortedMap<Long, LedgerEntry> interrupted() {
    return Collections.unmodifiableSortedMap(interrupted);
  }

  /**
   * Checks that every operation scheduled in the fault phase is counted in exactly one class.
   *
   * @throws IllegalStateException if not, which is a bug of the simulator
   */
  public void reconcile(ClassCounts classes) {
    if (owed != 0 || classes.total() != scheduledInFaultPhase) {
      throw new IllegalStateException(
          "each operation must be counted exactly once, but "
              + scheduledInFaultPhase
              + " operations were scheduled, "
              + owed
              + " have no recorded outcome, and the counts by outcome are "
              + classes);
    }
  }

  /** Returns when the fault phase ends, in virtual nanoseconds. */
  long until() {
    return end;
  }

  /** Returns the number of operations scheduled so far, excluding probes. */
  public long scheduledCount() {
    return scheduled;
  }

  /** Returns the number of operations that have left their clients' queues so far. */
  public long begun() {
    return begun;
  }

  /** Returns the counts per time slot; the first call starts them at {@code from}, now or later. */
  public ScheduledOperationCounts follow(long from) {
    if (cohorts == null) {
      cohorts = new ScheduledOperationCounts(from);
    }
    return cohorts;
  }

  /** Returns the number of operations of the fault phase that have not ended. */
  public long owed() {
    return owed;
  }

  History history() {
    return history;
  }

  List<PlannedOperation> recording() {
    return List.copyOf(recording);
  }

  /** Returns whether an operation has succeeded so far. */
  public boolean anySucceeded() {
    return anySucceeded;
  }
}
