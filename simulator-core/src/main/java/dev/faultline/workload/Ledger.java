package dev.faultline.workload;

import dev.faultline.history.ClassCounts;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.History;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The one account of all operations: each that falls due gets exactly one {@link LedgerEntry},
 * which is kept in the history or counted.
 */
public final class Ledger {
  /** The tail of a healthy system has a few overdue operations; a stall has one in so many. */
  private static final int STALLED_ONE_IN = 4;

  private final SortedMap<Long, LedgerEntry> interrupted = new TreeMap<>();
  private final History history = new History();
  private final List<PlannedOperation> recording = new ArrayList<>();
  private final long end;
  private final @Nullable Counter counter;
  private final boolean keepsHistory;
  private final FaultTimes faults;
  private final AgeLimits ages;
  private long due;
  private long begun;
  private @Nullable Cohorts cohorts;
  private long owed;
  private long dueInFaultPhase;

  /** Did the fault phase end in a stall? */
  private boolean stalled;

  /**
   * @param end of the fault phase, virtual nanoseconds
   * @param counter sees the operations, of which none is kept then
   */
  public Ledger(long end, Optional<? extends Counter> counter) {
    this(end, counter, counter.isEmpty(), new FaultTimes());
  }

  /** The same with a choice whether operations are also kept, for a run that notes its faults. */
  public Ledger(
      long end, Optional<? extends Counter> counter, boolean keepsHistory, FaultTimes faults) {
    this.end = end;
    this.counter = counter.orElse(null);
    this.keepsHistory = keepsHistory;
    this.faults = faults;
    this.ages = new AgeLimits(end);
  }

  void fellDue(long time, NodeId client, Record operation) {
    due++;
    if (time < end) {
      owed++;
      dueInFaultPhase++;
      if (keepsHistory) {
        recording.add(new PlannedOperation(Duration.ofNanos(time), client, operation));
      }
    }
    if (cohorts != null) {
      cohorts.fellDue(time);
    }
  }

  /** The number of an operation whose turn has come. */
  long begin(NodeId client, long process, Record operation, long intended, long now) {
    if (keepsHistory) {
      history.start(client, process, operation, intended, now);
    }
    return begun++;
  }

  /** The system is asked for the operation that has just got its number. */
  void start(long now) {
    if (counter != null) {
      counter.started(now);
    }
  }

  /** An operation has ended by itself: with a result, an error or its timeout. */
  void end(Operation operation, boolean started) {
    if (stalled && operation.outcome() instanceof Outcome.Ok<?>) {
      long age = end - operation.intended();
      if (age > 0 && age >= ages.grace(true)) {
        interrupt(
            new LedgerEntry(operation, OperationClass.OPEN_AT_END, true, OptionalLong.of(age)),
            started);
        return;
      }
    }
    LedgerEntry entry = LedgerEntry.of(operation);
    if (entry.succeeded()) {
      ages.learn(operation, faults.first());
    }
    enter(entry, started);
  }

  /**
   * The fault phase is over. After a stall, an answer says that the recovery ended the faults or
   * the load, and nothing of the service under them.
   *
   * @param dueTimes of the operations that are open, virtual nanoseconds
   * @param saturated whether an open loop left a server no idle time, so that even early successes
   *     were late
   */
  void endFaultPhase(long[] dueTimes, boolean saturated) {
    long limit = saturated ? Math.min(ages.backlog(), ages.overdue()) : ages.overdue();
    long overdue = Arrays.stream(dueTimes).filter(time -> end - time >= limit).count();
    stalled = overdue > 0 && overdue * STALLED_ONE_IN >= dueTimes.length;
  }

  /** An operation has ended without a result, at some time after its client crashed. */
  void endWithClient(Operation operation, boolean started) {
    interrupt(LedgerEntry.of(operation, OperationClass.CLIENT_DIED), started);
  }

  /**
   * The same at the moment of the crash, which does not excuse a wait that was too long by then.
   */
  void endAtCrash(Operation operation, boolean started) {
    boolean counted =
        operation.completed() - Math.max(operation.intended(), faults.first()) >= ages.overdue();
    interrupt(
        new LedgerEntry(operation, OperationClass.CLIENT_DIED, counted, OptionalLong.empty()),
        started);
  }

  /**
   * An operation was open when the run ended, or queued when the load did.
   *
   * @param behind how long it, or the oldest one ahead of it, had been due; nanoseconds
   * @param timeout of operations, nanoseconds
   */
  void cutOff(Operation operation, boolean started, long behind, long timeout) {
    boolean neverStarted = !started && behind >= Math.min(ages.backlog(), timeout);
    interrupt(
        new LedgerEntry(
            operation,
            neverStarted ? OperationClass.NEVER_STARTED : OperationClass.OPEN_AT_END,
            neverStarted || behind >= ages.grace(started),
            OptionalLong.of(behind)),
        started);
  }

  private void interrupt(LedgerEntry entry, boolean started) {
    if (keepsHistory) {
      interrupted.put(entry.operation().id(), entry);
    }
    enter(entry, started);
  }

  private void enter(LedgerEntry entry, boolean started) {
    Operation operation = entry.operation();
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
      counter.ended(entry, started);
    }
  }

  /** By id, the entries of the history whose class does not follow from their outcome. */
  public SortedMap<Long, LedgerEntry> interrupted() {
    return Collections.unmodifiableSortedMap(interrupted);
  }

  /**
   * Checks, when the run is over, that the classes add up to the operations that fell due.
   *
   * @throws IllegalStateException when they do not, which is a bug of the simulator
   */
  public void reconcile(ClassCounts classes) {
    if (owed != 0 || classes.total() != dueInFaultPhase) {
      throw new IllegalStateException(
          dueInFaultPhase
              + " operations fell due, "
              + owed
              + " have no entry, and the classes are "
              + classes);
    }
  }

  /** When the fault phase ends, virtual nanoseconds. */
  long until() {
    return end;
  }

  /** How many operations fell due so far, probes left out. */
  long due() {
    return due;
  }

  /** How many have had their turn. */
  public long begun() {
    return begun;
  }

  /** Follows what is due from a moment on that has not passed, unless it follows more already. */
  public Cohorts follow(long from) {
    if (cohorts == null) {
      cohorts = new Cohorts(from);
    }
    return cohorts;
  }

  /** How many of those of the fault phase have not ended. */
  public long owed() {
    return owed;
  }

  History history() {
    return history;
  }

  List<PlannedOperation> recording() {
    return List.copyOf(recording);
  }
}
