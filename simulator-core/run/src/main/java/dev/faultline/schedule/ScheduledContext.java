package dev.faultline.schedule;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.UnsupportedContextException;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.function.Function;

/** The part of a context that a schedule controls: its clocks and timers. */
public abstract class ScheduledContext<M> implements Context<M> {
  /** Returns the clock of the current incarnation. */
  protected abstract ScheduledClock scheduledClock();

  /** Returns false while a snapshot is taken for a trace, which must not change the run. */
  protected abstract boolean isInHandler();

  @Override
  public final long nanoTime() {
    return read().nanoTime();
  }

  @Override
  public final InstantSource clock() {
    return () -> read().instant();
  }

  private ScheduledClock read() {
    if (isInHandler()) {
      scheduledClock().noteRead();
    }
    return scheduledClock();
  }

  @Override
  public final Timer timer(String name, Runnable action) {
    return scheduledClock().timer(name, action);
  }

  @Override
  public final <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    throw new UnsupportedContextException("a schedule has no steps for worker pools");
  }

  @Override
  public final <N> Context<N> embed(Function<N, M> wrap) {
    return embed("", wrap);
  }
}
