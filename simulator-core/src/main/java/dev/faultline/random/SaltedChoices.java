package dev.faultline.random;

import dev.faultline.values.Hash;

/**
 * Forks a run: returns the same random values as another source before a given time, and different
 * ones from then on. Values that are keyed by an index rather than by time do not change: those for
 * operations, fault rules, clocks and burst-loss intervals.
 */
public final class SaltedChoices implements Choices {
  private final Choices before;
  private final long fromNanos;
  private final long salt;

  /**
   * Creates a source that diverges from another at the given time.
   *
   * @param before the source of the draws before the fork
   * @param fromNanos the time of the fork, in virtual nanoseconds
   * @param salt selects the draws after the fork; 0 has no special meaning
   */
  public SaltedChoices(Choices before, long fromNanos, long salt) {
    this.before = before;
    this.fromNanos = fromNanos;
    this.salt = Hash.mix(salt ^ 0x5851F42D4C957F2DL);
  }

  @Override
  public long bits(Decision decision, long who, long when, long ordinal) {
    return decision.isNumbered() || when < fromNanos
        ? before.bits(decision, who, when, ordinal)
        : before.bits(decision, who ^ salt, when, ordinal);
  }
}
