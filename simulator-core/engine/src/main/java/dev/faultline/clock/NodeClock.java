package dev.faultline.clock;

import dev.faultline.engine.Engine;
import dev.faultline.values.Drift;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The clocks of one node, in integer arithmetic: a monotonic clock that drifts, and a wall clock
 * that drifts alike and also jumps.
 */
public final class NodeClock implements InstantSource {
  /** The initial time of wall clocks: a fixed, realistic date, for code that expects one. */
  public static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");

  private static final long BILLION = 1_000_000_000L;

  private final Engine engine;
  private long baseTrue;
  private long baseElapsed;
  private long rate = BILLION;
  private long wallOffset;
  private long origin;

  public NodeClock(Engine engine) {
    this.engine = engine;
  }

  /** Sets the origin of the monotonic clock for a new incarnation, in nanoseconds. */
  public void startLife(long newOrigin) {
    origin = newOrigin - elapsed();
  }

  /** Returns the monotonic time, as {@code Context.nanoTime} reports it. */
  public long nanoTime() {
    return origin + elapsed();
  }

  /** Returns the nanoseconds elapsed on this clock since the run began, across crashes. */
  public long elapsed() {
    return baseElapsed + scaled(engine.now() - baseTrue);
  }

  /** Returns the virtual time at which {@link #elapsed} reaches a value, at the current speed. */
  public long whenElapsed(long elapsed) {
    long ahead = elapsed - baseElapsed;
    if (rate == BILLION) {
      return baseTrue + ahead;
    }
    long whole = Math.floorDiv(ahead, rate);
    long rest = Math.floorMod(ahead, rate);
    return baseTrue + whole * BILLION + (rest * BILLION + rate - 1) / rate;
  }

  /** Changes the clock's speed from now on. The caller has to reschedule pending timers. */
  public void drift(Drift drift) {
    baseElapsed = elapsed();
    baseTrue = engine.now();
    rate = BILLION + drift.partsPerBillion();
  }

  /** Returns the current drift. */
  public Drift drift() {
    return new Drift(rate - BILLION);
  }

  /** Moves the wall clock forward, or back for a negative argument. */
  public void jump(long nanos) {
    wallOffset += nanos;
  }

  /** Returns the wall-clock time. */
  @Override
  public Instant instant() {
    return EPOCH.plusNanos(elapsed() + wallOffset);
  }

  private long scaled(long trueNanos) {
    if (rate == BILLION) {
      return trueNanos;
    }
    return trueNanos / BILLION * rate + trueNanos % BILLION * rate / BILLION;
  }
}
