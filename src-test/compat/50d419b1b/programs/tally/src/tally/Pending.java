package tally;

import dev.faultline.trace.Level;

/** The number of replies that wait for a sync. */
record Pending(long value) implements Level {
  @Override public String level() {
    return "pending";
  }
}
