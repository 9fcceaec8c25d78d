package dev.faultline.outside;

/** A source of nondeterminism that bypasses the simulation. */
enum NondeterminismSource {
  CLOCK(
      "reads the real clock",
      "a node's time is that of its Context, or of the clock of a Host",
      false),
  RANDOMNESS(
      "uses unseeded randomness",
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

  private final String description;
  private final String remedy;
  private final boolean forbidden;

  NondeterminismSource(String description, String remedy, boolean forbidden) {
    this.description = description;
    this.remedy = remedy;
    this.forbidden = forbidden;
  }

  /** Describes what the node did, for the violation message. */
  String description() {
    return description;
  }

  /** Describes the deterministic alternative. */
  String remedy() {
    return remedy;
  }

  /** Returns whether the call throws; otherwise the handler finishes before the run ends. */
  boolean isForbidden() {
    return forbidden;
  }
}
