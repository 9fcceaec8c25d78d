package dev.faultline.outside;

/** A way out of the simulation. */
enum Exit {
  CLOCK(
      "reads the real clock",
      "a node's time is that of its Context, or of the clock of a Host",
      false),
  CHANCE(
      "draws chance that no seed decides",
      "a node's chance is that of its Context, or of the random of a Host",
      false),
  THREAD(
      "starts a thread",
      "a node has no thread of its own, but timers of its Context, or the executor of a Host",
      true),
  SLEEP(
      "sleeps",
      "no time passes in a handler, but there are timers of its Context, or the executor of a Host",
      true);

  private final String deed;
  private final String remedy;
  private final boolean closed;

  Exit(String deed, String remedy, boolean closed) {
    this.deed = deed;
    this.remedy = remedy;
    this.closed = closed;
  }

  /** What a node does that takes it. */
  String deed() {
    return deed;
  }

  /** Why it should not, and what there is instead. */
  String remedy() {
    return remedy;
  }

  /** Is it refused? What is not ends the run after the handler, which goes on as if alone. */
  boolean isClosed() {
    return closed;
  }
}
