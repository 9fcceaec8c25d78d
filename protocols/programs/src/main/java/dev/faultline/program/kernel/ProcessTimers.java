package dev.faultline.program.kernel;

import dev.faultline.program.wire.WorkerResponse;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;

/** The clocks and pending timeouts of a process. Time does not advance during an event. */
public final class ProcessTimers {

  /** About a year; longer delays would overflow. */
  private static final long MAX_DELAY_NANOS = 1L << 55;

  private final NavigableSet<Timeout> pending = new TreeSet<>();
  private long now;
  private long epochNanos;
  private long scheduled;

  /** A pending action. It is a future because that is how a virtual thread cancels its timeout. */
  public final class Timeout extends FutureTask<Boolean> implements Comparable<Timeout> {
    private final long time;
    private final long sequence = scheduled++;
    private final Runnable action;

    private Timeout(long time, Runnable action) {
      super(() -> true);
      this.time = time;
      this.action = action;
    }

    @Override
    public boolean cancel(boolean interrupt) {
      return pending.remove(this);
    }

    @Override
    public int compareTo(Timeout other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(sequence, other.sequence);
    }
  }

  public long nanoTime() {
    return now;
  }

  public long epochNanos() {
    return epochNanos;
  }

  /** Runs an action later, outside of any thread; it must not block. */
  public void after(long delayNanos, Runnable action) {
    var unused = schedule(delayNanos, action);
  }

  /** Like {@link #after}, for an action that may be cancelled. */
  public Timeout schedule(long delayNanos, Runnable action) {
    Timeout timeout = new Timeout(now + Math.clamp(delayNanos, 0, MAX_DELAY_NANOS), action);
    pending.add(timeout);
    return timeout;
  }

  /** Sets the clocks, and runs the actions that are due. */
  public void advanceTo(long nanoTime, long epochNanos) {
    this.now = nanoTime;
    this.epochNanos = epochNanos;
    while (!pending.isEmpty() && pending.first().time <= now) {
      pending.removeFirst().action.run();
    }
  }

  public long next() {
    return pending.isEmpty() ? WorkerResponse.NEVER : pending.first().time;
  }
}
