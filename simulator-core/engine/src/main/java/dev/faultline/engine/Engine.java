package dev.faultline.engine;

import org.jspecify.annotations.Nullable;

/**
 * The simulation's event loop, which holds virtual time and the queue of pending events.
 *
 * <p>Events run in the order of (time, sequence number). At one instant, faults end first, then
 * faults begin, then client operations start, and then everything else runs in the order in which
 * it was scheduled. A replay of recorded faults and operations therefore runs in the same order as
 * the run that generated them.
 */
public final class Engine {
  private static final long FIRST_FAULT = 1L << 24;
  private static final long FIRST_OPERATION = 1L << 25;
  private static final long FIRST_REGULAR = 1L << 26;

  private final EventQueue queue = new EventQueue();
  private long now;
  private long nextFaultEnd;
  private long nextFault = FIRST_FAULT;
  private long nextSequence = FIRST_REGULAR;

  /** Returns virtual time in nanoseconds. */
  public long now() {
    return now;
  }

  /** Returns a sequence number that sorts after everything scheduled so far. */
  public long nextSequence() {
    return nextSequence++;
  }

  /** Returns a sequence number that sorts before the faults that begin at the same instant. */
  public long nextSequenceBeforeFaults() {
    return nextFaultEnd++;
  }

  /**
   * Adds an event to the queue.
   *
   * @param time the virtual time in nanoseconds, not before {@link #now}
   * @return the event, whose other fields the caller fills in immediately
   */
  public Event schedule(long time, Receiver receiver) {
    return schedule(time, nextSequence++, receiver);
  }

  /** Schedules an event with a sequence number that was reserved earlier. */
  public Event schedule(long time, long sequence, Receiver receiver) {
    if (time < now) {
      throw new IllegalArgumentException(
          "cannot schedule an event in the past: its time in ns is "
              + time
              + ", and the current time is "
              + now);
    }
    Event event = queue.acquire();
    event.receiver = receiver;
    queue.add(event, time, sequence);
    return event;
  }

  /** Schedules the end of a fault. It runs before all other events at the same time. */
  public Event scheduleFaultEnd(long time, Receiver receiver) {
    return schedule(time, nextFaultEnd++, receiver);
  }

  /** Schedules the start of a fault. At the same instant, only the ends of faults run earlier. */
  public Event scheduleFault(long time, Receiver receiver) {
    return schedule(time, nextFault++, receiver);
  }

  /** Schedules a client's operation. At one instant, these run after faults and in client order. */
  public Event scheduleOperation(long time, int client, Receiver receiver) {
    return schedule(time, FIRST_OPERATION + client, receiver);
  }

  /** Puts the currently firing event back into the queue. */
  public void reschedule(Event event, long time, long sequence) {
    event.kept = true;
    queue.add(event, time, sequence);
  }

  /** Returns a pooled event that is not in the queue, for {@link #fireNow} or direct handling. */
  public Event detached(Receiver receiver) {
    Event event = queue.acquire();
    event.receiver = receiver;
    event.kept = true;
    return event;
  }

  /** Returns an event that {@link Event#keep} retained to the pool; it must not be queued. */
  public void release(Event event) {
    queue.release(event);
  }

  /** Returns whether the queue is empty. */
  public boolean isIdle() {
    return queue.isEmpty();
  }

  /** Returns the time of the next event, or {@link Long#MAX_VALUE} if there is none. */
  public long nextTime() {
    return queue.firstTime();
  }

  /** Returns the next event, or null if there is none. The caller must not retain it. */
  public @Nullable Event next() {
    return queue.isEmpty() ? null : queue.first();
  }

  /** Returns the number of events in the queue. */
  public int pending() {
    return queue.size();
  }

  /** Visits every queued event, in no particular order. */
  public void forEachPending(PendingVisitor visitor) {
    queue.forEach(visitor);
  }

  /** A callback for {@link #forEachPending}. */
  public interface PendingVisitor {
    /** Called for each queued event, with its time and sequence number. */
    void visit(Event event, long time, long sequence);
  }

  /** Moves virtual time forward without running anything, at most to the next event. */
  public void advanceTo(long time) {
    if (time < now || time > nextTime()) {
      throw new IllegalArgumentException(
          "cannot advance virtual time (in ns) from " + now + " to " + time);
    }
    now = time;
  }

  /** Fires the next event; returns false if there is none. */
  public boolean step() {
    if (queue.isEmpty()) {
      return false;
    }
    now = queue.firstTime();
    fireNow(queue.poll());
    return true;
  }

  /** Fires an event that is not in the queue. */
  public void fireNow(Event event) {
    event.kept = false;
    short use = event.uses;
    Receiver receiver = event.receiver;
    if (receiver != null) {
      receiver.fire(event);
    }
    if (!event.kept && event.uses == use) {
      queue.release(event);
    }
  }

  /** Cancels a queued event: it stays in the queue, but does nothing when it fires. */
  public static void defuse(Event event) {
    event.receiver = null;
  }

  /** Returns the receiver of a queued event, or null if the event was cancelled. */
  public static @Nullable Receiver receiverOf(Event event) {
    return event.receiver;
  }
}
