package dev.faultline.random;

import dev.faultline.values.Hash;

/**
 * Forks a run: returns the same draws as another source before a given time, and different ones
 * from then on. Draws of numbered sequences do not change: operations, fault rules, clocks and
 * burst-loss intervals.
 */
public final class SaltedChoices implements Choices {
  private final Choices before;
  private final long fromNanos;
  private final long salt;

  /**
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
