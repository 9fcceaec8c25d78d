package dev.faultline.workload;

import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Numbers the operations of all clients, and keeps them or has them counted. */
public final class Ledger {
  private final History history = new History();
  private final List<PlannedOperation> recording = new ArrayList<>();
  private final long end;
  private final @Nullable Counter counter;
  private long due;
  private long begun;
  private @Nullable Cohorts cohorts;
  private long owed;

  /**
   * @param end of the fault phase, virtual nanoseconds
   * @param counter sees the operations, of which none is kept then
   */
  public Ledger(long end, Optional<? extends Counter> counter) {
    this.end = end;
    this.counter = counter.orElse(null);
  }

  void fellDue(long time, NodeId client, Record operation) {
    due++;
    if (time < end) {
      owed++;
      if (counter == null) {
        recording.add(new PlannedOperation(Duration.ofNanos(time), client, operation));
      }
    }
    if (cohorts != null) {
      cohorts.fellDue(time);
    }
  }

  /** The number of an operation whose turn has come. */
  long begin(NodeId client, long process, Record operation, long intended, long now) {
    if (counter == null) {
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

  void end(Operation operation, boolean started) {
    if (operation.intended() < end) {
      owed--;
    }
    if (cohorts != null) {
      cohorts.ended(operation);
    }
    if (counter == null) {
      history.end(operation);
    } else {
      counter.ended(operation, started);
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
