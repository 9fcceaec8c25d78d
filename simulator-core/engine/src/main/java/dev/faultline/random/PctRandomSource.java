package dev.faultline.random;

import dev.faultline.values.Hash;
import java.time.Duration;

/**
 * Random priorities with a few change points (PCT). Each link and each server has a priority, which
 * fixes the quantile of all its delays within their declared distribution: one link is always fast,
 * another always slow. At a change point some get a new priority.
 *
 * <p>Adapted from Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with
 * Probabilistic Guarantees of Finding Bugs", ASPLOS 2010, section 2. There the thread with the
 * highest priority runs, and a change point lowers one thread's priority. Here nothing is blocked;
 * the delays determine the order.
 */
final class PctRandomSource implements Choices {
  /** Each time that priorities change, one in this many links and servers gets a new priority. */
  private static final int CHANGED_ONE_IN = 4;

  private final Choices others;
  private final long salt;
  private final long[] changes;
  private final long end;

  /** Overrides the delays that {@code others} draws before {@code end}, in virtual nanoseconds. */
  PctRandomSource(Choices others, RandomnessOverrides.Priorities priorities, long end) {
    this.others = others;
    this.salt = Hash.mix(priorities.salt() ^ 0x2545F4914F6CDD1DL);
    this.changes = priorities.changes().stream().mapToLong(Duration::toNanos).toArray();
    this.end = end;
  }

  @Override
  public long bits(Decision decision, long who, long when, long ordinal) {
    return decision.isDelay() && when < end
        ? priority(Hash.mix(salt ^ decision.key() ^ who), when)
        : others.bits(decision, who, when, ordinal);
  }

  /** Returns the priority that a link or server has at this time, after the changes that hit it. */
  private long priority(long key, long when) {
    for (int i = changes.length - 1; i >= 0; i--) {
      long drawn = Hash.combine(key, i);
      if (when >= changes[i] && RandomValues.below(drawn, CHANGED_ONE_IN) == 0) {
        return Hash.mix(drawn);
      }
    }
    return key;
  }
}
