package dev.faultline.node;

import dev.faultline.engine.Slowdown;
import dev.faultline.random.Decision;
import dev.faultline.random.Sampler;
import org.jspecify.annotations.Nullable;

/** The processing speed of a machine: its service time, and the slowdowns that faults add. */
final class ProcessingSpeed {
  private final @Nullable Sampler serviceTime;
  private @Nullable Slowdown slowdown;
  private long delayPerHandler;

  /** The time per message that a slowdown multiplies in place of a service time. */
  private long assumedServiceNanos;

  ProcessingSpeed(@Nullable Sampler serviceTime) {
    this.serviceTime = serviceTime;
  }

  void assumeServiceTime(long nanos) {
    assumedServiceNanos = serviceTime == null ? nanos : 0;
  }

  long assumedServiceNanos() {
    return assumedServiceNanos;
  }

  void slow(double factor, long byNanos) {
    slowdown().begin(factor);
    delayPerHandler += byNanos;
  }

  void endSlow(double factor, long byNanos) {
    slowdown().end(factor);
    delayPerHandler -= byNanos;
  }

  private Slowdown slowdown() {
    if (slowdown == null) {
      slowdown = new Slowdown();
    }
    return slowdown;
  }

  double factor() {
    return slowdown == null ? 1 : slowdown.factor();
  }

  boolean hasServiceTime() {
    return serviceTime != null;
  }

  boolean delaysHandlers() {
    return delayPerHandler > 0 || (assumedServiceNanos > 0 && factor() > 1);
  }

  /** Returns the time that a slowdown adds to each handler. */
  long delayPerHandler() {
    return delayPerHandler;
  }

  /** Draws how long an inbox entry keeps the machine busy before its handler runs. */
  long serviceNanos(MachineWorkQueue.Work work, World world, long nodeKey) {
    if (work != MachineWorkQueue.Work.MESSAGE) {
      return delayPerHandler;
    }
    if (serviceTime == null) {
      return delayPerHandler
          + (factor() > 1 ? Slowdown.stretched(assumedServiceNanos, factor()) : 0);
    }
    long now = world.engine().now();
    int ordinal = world.ordinals().next(nodeKey ^ Decision.SERVICE_TIME.key(), now);
    long bits = world.choices().bits(Decision.SERVICE_TIME, nodeKey, now, ordinal);
    return Slowdown.stretched(serviceTime.sample(bits), factor()) + delayPerHandler;
  }
}
