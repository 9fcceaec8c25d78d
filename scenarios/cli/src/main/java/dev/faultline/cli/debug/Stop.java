package dev.faultline.cli.debug;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** Where a run that goes on is to stand still again. */
interface Stop {
  /** Nothing but the end of the run. */
  Stop NEVER = (events, next) -> false;

  /**
   * Is it here?
   *
   * @param events how many there were
   * @param next when something happens next, virtual nanoseconds
   */
  boolean isReached(long events, long next);

  /** Is it near? What happens before is not told, which saves time. */
  default boolean isNear(long events, long next) {
    return true;
  }

  /** A node reported a fact. */
  default void on(Fact fact, NodeId node) {}

  /** After an event. */
  static Stop atEvent(long number) {
    // One entry of the queue may be several events.
    return atEvent(number, 64);
  }

  /**
   * After an event.
   *
   * @param told so many events before it at least
   */
  static Stop atEvent(long number, int told) {
    return new Stop() {
      @Override
      public boolean isReached(long events, long next) {
        return events >= number;
      }

      @Override
      public boolean isNear(long events, long next) {
        return events >= number - told;
      }
    };
  }

  /** After everything that happens up to a moment. */
  static Stop atTime(long nanos) {
    return new Stop() {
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

  /** After the event in which one of these facts is reported. */
  static Stop atFact(List<WantedFact> wanted) {
    return new Stop() {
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
