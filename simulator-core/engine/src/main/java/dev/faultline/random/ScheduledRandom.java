package dev.faultline.random;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;

/**
 * The random generator of one step of a schedule. A {@link Chooser} decides the draws among few
 * values.
 */
public final class ScheduledRandom extends KeyedRandom {
  /** The most values among which a draw counts as a choice. */
  public static final int MAX_CHOICES = 8;

  /** Decides a draw among 2 to {@link #MAX_CHOICES} values. */
  public interface Chooser {
    /** Returns a number below the bound, or nothing to leave the draw to the generator. */
    OptionalInt choose(int bound);

    /** Returns a chooser that makes the listed choices, as far as they fit. */
    static Chooser of(List<Integer> choices) {
      Iterator<Integer> rest = choices.iterator();
      return bound ->
          rest.hasNext() ? OptionalInt.of(Math.min(rest.next(), bound - 1)) : OptionalInt.empty();
    }
  }

  private final Chooser chooser;
  private final List<Integer> choices = new ArrayList<>();
  private int undecidedDraws;

  /**
   * @param key see {@link #baseKey}
   */
  public ScheduledRandom(long key, Chooser chooser) {
    super(key);
    this.chooser = chooser;
  }

  /** Returns the key of a node's generator, to which the {@code random} of a step is added. */
  public static long baseKey(long seed, NodeId node) {
    return Hash.combine(seed, node.key());
  }

  /** Returns what the chooser has decided so far. */
  public List<Integer> choices() {
    return List.copyOf(choices);
  }

  /** Returns whether the result of a draw has depended on the key. */
  public boolean hasUsedKey() {
    return undecidedDraws > 0;
  }

  @Override
  public long nextLong() {
    undecidedDraws++;
    return super.nextLong();
  }

  @Override
  public boolean nextBoolean() {
    return decide(super.nextBoolean() ? 1 : 0, 0, 2) == 1;
  }

  @Override
  public int nextInt(int bound) {
    return (int) decide(super.nextInt(bound), 0, bound);
  }

  @Override
  public int nextInt(int origin, int bound) {
    return (int) decide(super.nextInt(origin, bound), origin, bound);
  }

  @Override
  public long nextLong(long bound) {
    return decide(super.nextLong(bound), 0, bound);
  }

  @Override
  public long nextLong(long origin, long bound) {
    return decide(super.nextLong(origin, bound), origin, bound);
  }

  /** The generator has drawn in any case, so that later draws do not depend on who decided. */
  private long decide(long drawn, long origin, long bound) {
    long values = bound - origin;
    if (values == 1) {
      undecidedDraws--;
      return origin;
    }
    OptionalInt choice =
        values > 1 && values <= MAX_CHOICES ? chooser.choose((int) values) : OptionalInt.empty();
    if (choice.isEmpty()) {
      return drawn;
    }
    undecidedDraws--;
    choices.add(choice.getAsInt());
    return origin + choice.getAsInt();
  }
}
