package dev.faultline.node;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Prefetchable;
import dev.faultline.engine.Receiver;
import dev.faultline.trace.TypeName;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Timer}, which keeps at most one live event in the event queue.
 * Restarting the timer for a later time only stores that time; the event is rescheduled when it
 * fires.
 */
final class NodeTimer implements Timer, Receiver, Prefetchable {
  /** The cap on a timer's delay: nine years, longer than any run and far from any overflow. */
  private static final long MAX_DELAY = 1L << 58;

  private final NodeIncarnationContext<?> incarnation;
  private final Machine<?> machine;
  private final World world;
  private final TypeName type;
  private final Runnable action;

  /** What the delay of a work timer measures; null for a timer on the node's clock. */
  private final @Nullable RemainingWork work;

  private boolean running;
  private long fireAtElapsed;
  private long fireTime;
  private long sequence;
  private long cause;
  private @Nullable Event queued;
  private long queuedTime;
  private long queuedSequence;
  private @Nullable Event fired;

  /** Whether it belongs to no operation of its client; see {@link RetrySuppressor}. */
  private boolean isBackground;

  NodeTimer(
      NodeIncarnationContext<?> incarnation,
      Machine<?> machine,
      World world,
      String name,
      Runnable action,
      @Nullable RemainingWork work) {
    this.work = work;
    this.incarnation = incarnation;
    this.machine = machine;
    this.world = world;
    this.type = world.names().of(name);
    this.action = action;
  }

  @Override
  public void restart(long delayNanos) {
    if (delayNanos < 0) {
      throw new IllegalArgumentException("a timer's delay must not be negative, got " + delayNanos);
    }
    incarnation.requireAlive();
    RetrySuppressor retries = incarnation.retries();
    if (retries != null) {
      isBackground |= retries.isInBackground();
    }
    running = true;
    fired = null;
    if (work == null) {
      fireAtElapsed = machine.clock().elapsed() + Math.min(delayNanos, MAX_DELAY);
    } else {
      work.begin(delayNanos);
    }
    sequence = world.engine().nextSequence();
    cause = world.recorder().current();
    arm();
  }

  /** Recomputes the firing time after the speed of the clock, or of the work, has changed. */
  void rearm() {
    if (running && fired == null) {
      arm();
    }
  }

  void markAsBackground() {
    isBackground = true;
  }

  boolean isBackground() {
    return isBackground;
  }

  private void arm() {
    if (work == null) {
      machine.count(NodeActivityKind.TIMER);
      fireTime = Math.max(world.engine().now(), machine.clock().whenElapsed(fireAtElapsed));
    } else {
      fireTime = work.reschedule();
    }
    if (queued != null && queuedTime <= fireTime) {
      return;
    }
    if (queued != null) {
      Engine.defuse(queued);
    }
    queued = world.engine().schedule(fireTime, sequence, this);
    queuedTime = fireTime;
    queuedSequence = sequence;
    queued.subject = this;
    queued.origin = machine.id(); // like a message, so that prefetching need not branch
    queued.destination = this;
  }

  @Override
  public void cancel() {
    running = false;
    fired = null;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** Fires the timer, or reschedules its event if the timer was restarted in the meantime. */
  @Override
  public void fire(Event event) {
    if (event != queued) {
      return;
    }
    // Paused work is armed again when its machine resumes.
    if (!running || (work != null && machine.isPaused())) {
      queued = null;
    } else if (queuedTime != fireTime || queuedSequence != sequence) {
      queuedTime = fireTime;
      queuedSequence = sequence;
      world.engine().reschedule(event, fireTime, sequence);
    } else {
      queued = null;
      fired = event;
      event.cause = cause;
      machine.timerFired(this, event);
    }
  }

  @Override
  public int prefetch() {
    return machine.prefetch()
        + Prefetchable.touch(action)
        + (int) (fireTime + machine.clock().elapsed());
  }

  /** Marks a firing as handled; returns false if the timer was cancelled or restarted since. */
  boolean consumeFiring(Event event) {
    if (fired != event) {
      return false;
    }
    fired = null;
    running = false;
    RetrySuppressor retries = incarnation.retries();
    if (retries != null) {
      retries.beginHandlerOf(this);
    }
    return true;
  }

  TypeName type() {
    return type;
  }

  Runnable action() {
    return action;
  }
}
