package dev.faultline.consistency;

/** How many writes a read missed, and how long before it the first of them was acknowledged. */
record Lag(long versions, long ageNanos) {
  static final Lag NONE = new Lag(0, 0);

  boolean isStale() {
    return versions > 0;
  }

  /** Combines the lags of different keys or writes. */
  Lag plus(Lag other) {
    return new Lag(versions + other.versions, Math.max(ageNanos, other.ageNanos));
  }

  /** Combines the lags under different explanations of one read. */
  Lag min(Lag other) {
    return new Lag(Math.min(versions, other.versions), Math.min(ageNanos, other.ageNanos));
  }
}
