package dev.faultline.flow;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import org.jspecify.annotations.Nullable;

/** A time at which a receiver fires. Postponing it costs no queue operation. */
final class FlowTimer implements Receiver {
  private static final long NEVER = Long.MAX_VALUE;

  /** Longer than any run, and short enough not to overflow. */
  private static final long MAX_DELAY = Long.MAX_VALUE / 4;

  private final Engine engine;
  private final Receiver receiver;
  private long time = NEVER;
  private @Nullable Event queued;
  private long queuedFor = NEVER;

  FlowTimer(Engine engine, Receiver receiver) {
    this.engine = engine;
    this.receiver = receiver;
  }

  void setAfter(long nanos) {
    time = engine.now() + Math.min(nanos, MAX_DELAY);
    if (time < queuedFor) {
      if (queued != null) {
        Engine.defuse(queued);
      }
      enqueue();
    }
  }

  void cancel() {
    time = NEVER;
  }

  boolean isSet() {
    return time != NEVER;
  }

  private void enqueue() {
    queuedFor = time;
    queued = engine.schedule(time, this);
  }

  @Override
  public void fire(Event event) {
    queued = null;
    queuedFor = NEVER;
    if (time == engine.now()) {
      cancel();
      receiver.fire(event);
    } else if (isSet()) {
      enqueue();
    }
  }
}
