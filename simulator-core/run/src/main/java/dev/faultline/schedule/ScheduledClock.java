package dev.faultline.schedule;

import dev.faultline.clock.NodeClock;
import dev.faultline.node.StaleAwareTimer;
import dev.faultline.node.Timer;
import dev.faultline.values.Hash;
import dev.faultline.values.IgnoredInStateHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The clocks and timers of one incarnation under a schedule. Its timers may fire in any order. Time
 * advances only to the deadline of a timer that fires, and in a pause.
 */
public final class ScheduledClock {
  /** Longer than any timeout. */
  public static final Duration PAUSE = Duration.ofHours(1);

  /** How far a restart advances the wall clock, so that it never shows an earlier time. */
  private static final Duration RESTART = Duration.ofDays(30);

  private static final long MAX_DELAY_NANOS = 1L << 58;

  /**
   * Sorted by name, so that the order in which different timers started is no part of the state.
   */
  private final List<ScheduledTimer> running = new ArrayList<>();

  @IgnoredInStateHash private final LongSupplier currentEvent;
  private long now;
  private long wallOffset;
  private boolean wasRead;

  /** When the open operation of a client would time out in an ordinary run. */
  private long operationDeadline = Long.MAX_VALUE;

  /** A timer that fires only when a step says so. */
  public final class ScheduledTimer implements StaleAwareTimer {
    private final String name;
    private final Runnable action;
    private boolean isImmediate;
    private boolean isStale;

    /** Kept apart from the deadline, which {@link #endHandler} may forget. */
    private boolean outlastsOperation;

    /** See {@link #deadlineHash}. */
    @IgnoredInStateHash private long deadline;

    @IgnoredInStateHash private long cause;

    private ScheduledTimer(String name, Runnable action) {
      this.name = name;
      this.action = action;
    }

    @Override
    public void restart(long delayNanos) {
      if (delayNanos < 0) {
        throw new IllegalArgumentException(
            "a timer's delay must not be negative, got " + delayNanos);
      }
      isImmediate = delayNanos == 0;
      isStale = false;
      deadline = now + Math.min(delayNanos, MAX_DELAY_NANOS);
      outlastsOperation = deadline >= operationDeadline;
      cause = currentEvent.getAsLong();
      if (!isRunning()) {
        running.add(this);
        running.sort(Comparator.comparing(ScheduledTimer::name));
      }
    }

    @Override
    public void cancel() {
      running.remove(this);
      isImmediate = false;
      outlastsOperation = false;
      isStale = false;
    }

    @Override
    public void setStale(boolean stale) {
      isStale = stale && isRunning();
    }

    /** Returns whether it runs although its handler has nothing to do. */
    public boolean isStale() {
      return isStale;
    }

    @Override
    public boolean isRunning() {
      return running.contains(this);
    }

    public String name() {
      return name;
    }

    /** Returns whether it runs with a delay of zero, which is no timeout. */
    public boolean isImmediate() {
      return isImmediate;
    }

    /** Returns the event that started it. */
    public long cause() {
      return cause;
    }

    /** Stops it, advances the clock to its deadline, and returns its handler. */
    public Runnable expire() {
      now = Math.max(now, deadline);
      if (outlastsOperation) {
        operationDeadline = Math.min(operationDeadline, now);
      }
      cancel();
      return action;
    }
  }

  /**
   * @param restarts how many incarnations came before
   */
  public ScheduledClock(long restarts, LongSupplier currentEvent) {
    this.currentEvent = currentEvent;
    this.wallOffset =
        Duration.between(Instant.EPOCH, NodeClock.EPOCH)
            .plus(RESTART.multipliedBy(Math.min(restarts, 1000)))
            .toNanos();
  }

  Timer timer(String name, Runnable action) {
    return new ScheduledTimer(
        name, Objects.requireNonNull(action, "the action of a timer must not be null"));
  }

  long nanoTime() {
    return now;
  }

  Instant instant() {
    return Instant.ofEpochSecond(0, now + wallOffset);
  }

  void noteRead() {
    wasRead = true;
  }

  /** Returns whether the incarnation can tell how much time has passed. */
  public boolean wasRead() {
    return wasRead;
  }

  /** Sets the clocks to the readings that a step states. */
  public void set(HandlerInputs inputs) {
    inputs
        .clock()
        .ifPresent(reading -> {
          now = reading;
          wasRead = true;
        });
    inputs.wallClock().ifPresent(reading -> wallOffset = reading - now);
  }

  /** Notes the timeout that a client is given for an operation. */
  public void beginOperation(long timeoutNanos) {
    operationDeadline = now + Math.min(timeoutNanos, MAX_DELAY_NANOS);
  }

  public void endOperation() {
    operationDeadline = Long.MAX_VALUE;
    running.forEach(timer -> timer.outlastsOperation = false);
  }

  /** Returns whether that timeout has passed, after which a client may stop without an outcome. */
  public boolean isOperationOverdue() {
    return now >= operationDeadline;
  }

  public void pause() {
    now += PAUSE.toNanos();
  }

  /**
   * Ends a handler. Until the clock is first read, any time may have passed unnoticed, so deadlines
   * are forgotten; they would only multiply the states of a search.
   */
  public void endHandler() {
    if (!wasRead) {
      running.forEach(timer -> timer.deadline = now);
    }
  }

  public List<ScheduledTimer> running() {
    return Collections.unmodifiableList(running);
  }

  /** Returns whether no running timer has anything to do. */
  public boolean isIdle() {
    return running.stream().allMatch(ScheduledTimer::isStale);
  }

  public Optional<ScheduledTimer> find(Action.Fire fire) {
    return running.stream()
        .filter(timer -> timer.name.equals(fire.timer()))
        .skip(fire.nth() - 1L)
        .findFirst();
  }

  /** Hashes the deadlines apart, so that a search can tell a draw that affected only them. */
  public long deadlineHash() {
    long hash = 0;
    for (ScheduledTimer timer : running) {
      hash = Hash.combine(hash, Math.max(0, timer.deadline - now));
    }
    return hash;
  }
}
