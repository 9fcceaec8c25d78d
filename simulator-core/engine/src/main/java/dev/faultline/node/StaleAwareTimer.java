package dev.faultline.node;

/**
 * A timer that can be told that it runs although its handler has nothing to do. Under a schedule,
 * where timers do not expire by themselves, it would otherwise keep its node from being quiescent.
 */
public interface StaleAwareTimer extends Timer {
  /** States whether firing would have no effect. A restart resets this to false. */
  void setStale(boolean stale);

  /** Calls {@link #setStale(boolean)} if the timer is of this type. */
  static void setStale(Timer timer, boolean stale) {
    if (timer instanceof StaleAwareTimer aware) {
      aware.setStale(stale);
    }
  }
}
