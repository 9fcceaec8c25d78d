package dev.faultline.metrics;

import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.Reruns.FirstService;
import dev.faultline.servicelevel.StartUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Passes on the operations after the warm-up, except those of the {@link StartUp}. A run has one if
 * its first success took much longer than the following ones.
 */
final class StartUpFilter {
  /** The bounds on the number of successes that show the usual response time. */
  private static final int MIN_REFERENCES = 5;

  private static final int MAX_REFERENCES = 20;

  /** A system that fails more operations before its first success is down, and not starting. */
  private static final int MAX_HELD = 100_000;

  /**
   * Two rounds of an election with etcd's timeouts fit into this, so no seed exceeds it by chance.
   */
  private static final long ALWAYS_ALLOWED = 4_000_000_000L;

  private static final long NEVER = Long.MAX_VALUE;

  private final long warmUp;
  private final long shortest;
  private final Consumer<LedgerEntry> measured;

  /** The operations that were scheduled before the first success. */
  private final List<LedgerEntry> held = new ArrayList<>();

  private boolean holds = true;
  private long endedEarly;
  private long firstScheduled = NEVER;
  private long firstSuccess = NEVER;
  private final long[] responseTimes = new long[MAX_REFERENCES];
  private int references;

  /**
   * Creates a filter. Times are virtual nanoseconds.
   *
   * @param shortest a shorter wait for the first success is no start-up
   */
  StartUpFilter(long warmUp, long shortest, Consumer<LedgerEntry> measured) {
    this.warmUp = warmUp;
    this.shortest = shortest;
    this.measured = measured;
  }

  /** Takes the next operation in order of completion. */
  void add(LedgerEntry entry) {
    long scheduled = entry.operation().intended();
    firstScheduled = Math.min(firstScheduled, scheduled);
    if (entry.succeeded() && references < MAX_REFERENCES) {
      noteSuccess(entry);
    }
    endedEarly += scheduled <= firstSuccess ? 1 : 0;
    if (holds && scheduled < firstSuccess) {
      held.add(entry);
      if (held.size() > MAX_HELD) {
        holds = false;
        releaseFrom(0);
      }
    } else {
      release(entry);
    }
  }

  private void noteSuccess(LedgerEntry entry) {
    long completed = entry.operation().completed();
    if (entry.operation().intended() >= firstSuccess) {
      responseTimes[references++] = completed - entry.operation().invoked();
    }
    firstSuccess = Math.min(firstSuccess, completed);
  }

  long endedEarly() {
    return endedEarly;
  }

  long firstSuccess() {
    return firstSuccess;
  }

  /**
   * Passes on what is not part of the start-up, and returns that, even if it is in the warm-up.
   *
   * @param longest returns for how long a start-up may outlast the warm-up before it is an outage
   */
  Optional<StartUp> end(long firstFault, Optional<Reruns> reruns, LongSupplier longest) {
    long end = isLongWait(firstSuccess) ? netOfFaults(firstFault, reruns) : 0;
    long until = isLongWait(end) ? end : 0;
    releaseFrom(until);
    if (until == 0) {
      return Optional.empty();
    }
    long wait = until - Math.max(warmUp, firstScheduled);
    List<LedgerEntry> own = held.stream().filter(this::isAfterWarmUp).toList();
    StartUp startUp =
        new StartUp(
            until,
            own.stream().filter(LedgerEntry::counted).count(),
            own.stream().filter(LedgerEntry::isLost).count(),
            until < firstSuccess,
            wait > ALWAYS_ALLOWED && wait > longest.getAsLong());
    if (startUp.isOutage()) {
      releaseFrom(0);
    }
    return Optional.of(startUp);
  }

  /**
   * Returns the end of the start-up without what faults added to it: the first success without
   * them, or else the first operation that they held up.
   */
  private long netOfFaults(long firstFault, Optional<Reruns> reruns) {
    long drained =
        held.stream().mapToLong(entry -> entry.operation().completed()).max().orElse(firstSuccess);
    if (firstFault >= drained) {
      return firstSuccess;
    }
    FirstService usual =
        reruns.map(all -> all.firstServiceWithoutFaults(drained)).orElse(FirstService.UNKNOWN);
    long overdue = Math.max(firstFault, usual.drained()) + shortest;
    return held.stream()
        .map(LedgerEntry::operation)
        .filter(operation -> operation.completed() > overdue)
        .mapToLong(Operation::intended)
        .reduce(Math.min(firstSuccess, Math.max(firstFault, usual.firstSuccess())), Math::min);
  }

  private boolean isLongWait(long until) {
    if (references < MIN_REFERENCES || !holds) {
      return false;
    }
    long usual = LongStream.of(responseTimes).limit(references).sorted().toArray()[references / 2];
    return until - firstScheduled >= Math.max(shortest, 3 * usual);
  }

  private boolean isAfterWarmUp(LedgerEntry entry) {
    return entry.operation().intended() >= warmUp;
  }

  private void release(LedgerEntry entry) {
    if (isAfterWarmUp(entry)) {
      measured.accept(entry);
    }
  }

  private void releaseFrom(long time) {
    held.stream().filter(entry -> entry.operation().intended() >= time).forEach(this::release);
    held.removeIf(entry -> entry.operation().intended() >= time);
  }
}
