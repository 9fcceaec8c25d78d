package dev.faultline.workload;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Hash;
import java.util.function.LongUnaryOperator;

/** Gives the idle clients of a closed loop the start times of a {@link Pacing}, in turn. */
final class Pacer implements LongUnaryOperator {
  private static final long MICROSECOND = 1_000;

  /** Keeps the sum of the intervals of many clients within a long. */
  private static final long LATEST = Long.MAX_VALUE / 4;

  private final Choices choices;
  private final long key;
  private final int burst;
  private final double longestInterval;
  private long turns;
  private long due;

  /** Creates the pacer of a load that begins at this virtual time. */
  Pacer(Pacing pacing, Choices choices, long start) {
    this.choices = choices;
    this.key = Hash.combine(Hash.of(Pacing.KEY), start == 0 ? 0 : 1);
    this.burst = pacing.burst().orElse(1);
    this.longestInterval = Math.min((double) LATEST, 2.0 * burst * pacing.rate().meanNanos());
    this.due = start;
  }

  /**
   * Reserves the next turn for a client that is idle from the given time, and returns its time.
   * Turns for which no client was idle are not made up for.
   */
  @Override
  public long applyAsLong(long idle) {
    // Later than the response, before which a replay would start an operation of the same instant.
    long turn = Math.max(due, idle + 1);
    turns++;
    boolean endsBurst = RandomValues.below(bits(0), burst) == 0;
    long interval = endsBurst ? (long) (longestInterval * RandomValues.unit(bits(1))) : 0;
    due = Math.min(LATEST, turn + interval);
    return Math.ceilDiv(turn, MICROSECOND) * MICROSECOND;
  }

  private long bits(long ordinal) {
    return choices.bits(Decision.OPERATION_TIME, key, turns, ordinal);
  }
}
