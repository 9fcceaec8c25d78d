package dev.faultline.consistency;

/** How many writes a read missed, and how long before it the first of them was acknowledged. */
record ReadStaleness(long versions, long ageNanos) {
  static final ReadStaleness NONE = new ReadStaleness(0, 0);

  boolean isStale() {
    return versions > 0;
  }

  /** Combines the lags of different keys or writes. */
  ReadStaleness plus(ReadStaleness other) {
    return new ReadStaleness(versions + other.versions, Math.max(ageNanos, other.ageNanos));
  }

  /** Combines the lags under different explanations of one read. */
  ReadStaleness min(ReadStaleness other) {
    return new ReadStaleness(
        Math.min(versions, other.versions), Math.min(ageNanos, other.ageNanos));
  }
}
