package dev.faultline.random;

import dev.faultline.values.Hash;

/**
 * Forks a run: returns the same random values as another source before a given time, and different
 * ones from then on. Values that are keyed by an index rather than by time do not change: those for
 * operations, fault rules, clocks and burst-loss intervals.
 */
public final class ForkedRandomSource implements Choices {
  private final Choices before;
  private final long fromNanos;
  private final long salt;

  /** Diverges from {@code before} at a virtual time; any salt, including 0, selects new draws. */
  public ForkedRandomSource(Choices before, long fromNanos, long salt) {
    this.before = before;
    this.fromNanos = fromNanos;
    this.salt = Hash.mix(salt ^ 0x5851F42D4C957F2DL);
  }

  @Override
  public long bits(Decision decision, long who, long when, long ordinal) {
    boolean unchanged = decision.isNumbered() || when < fromNanos;
    return before.bits(decision, unchanged ? who : who ^ salt, when, ordinal);
  }
}
