package dev.faultline.debugger;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** The condition at which a resumed run pauses again. */
interface StopCondition {
  /** Runs to the end. */
  StopCondition NEVER = (events, next) -> false;

  /**
   * Returns whether the run should pause now.
   *
   * @param events the number of events so far
   * @param next the time of the next event, in virtual nanoseconds
   */
  boolean isReached(long events, long next);

  /** Returns whether the condition is about to be met. Until then tracing is off, to save time. */
  default boolean isNear(long events, long next) {
    return true;
  }

  /** Is called for each fact that a node reports. */
  default void on(Fact fact, NodeId node) {}

  /** Stops after the event with this number. */
  static StopCondition atEvent(long number) {
    // One entry of the queue may be several events.
    return atEvent(number, 64);
  }

  /** Stops after the event with this number, and traces at least {@code shown} events before it. */
  static StopCondition atEvent(long number, int shown) {
    return new StopCondition() {
      @Override
      public boolean isReached(long events, long next) {
        return events >= number;
      }

      @Override
      public boolean isNear(long events, long next) {
        return events >= number - shown;
      }
    };
  }

  /** Stops after all events up to the given time. */
  static StopCondition atTime(long nanos) {
    return new StopCondition() {
      private static final long MARGIN = Duration.ofMillis(100).toNanos();

      @Override
      public boolean isReached(long events, long next) {
        return next > nanos;
      }

      @Override
      public boolean isNear(long events, long next) {
        return next >= nanos - MARGIN;
      }
    };
  }

  /** Stops after the event in which one of these facts is reported. */
  static StopCondition atFact(List<FactBreakpoint> wanted) {
    return new StopCondition() {
      private boolean met;

      @Override
      public boolean isReached(long events, long next) {
        return met;
      }

      @Override
      public void on(Fact fact, NodeId node) {
        met |= wanted.stream().anyMatch(each -> each.isMetBy(fact, node));
      }
    };
  }
}
