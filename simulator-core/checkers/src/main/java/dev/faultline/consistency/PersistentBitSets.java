package dev.faultline.consistency;

import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Immutable sets of the integers below a bound, as binary trees that share subtrees. An operation
 * visits only the subtrees in which its operands differ, so it is cheap on sets that agree about
 * all but a few ranges, however large they are.
 */
final class PersistentBitSets {
  private static final int LEAF_WORDS = 8;
  private static final int LEAF_BITS = LEAF_WORDS * Long.SIZE;
  private static final int INNER_BYTES = 40;
  private static final int LEAF_BYTES = INNER_BYTES + 16 + LEAF_WORDS * Long.BYTES;

  /** A set, or the part of one in a range. An inner node has halves, and a leaf has words. */
  static final class Bits {
    private final long serial;
    private final Bits low;
    private final Bits high;
    private final long[] words;
    private int holders;

    /** Creates the empty set, which serves as every level of its tree. */
    private Bits() {
      serial = 0;
      low = this;
      high = this;
      words = new long[LEAF_WORDS];
    }

    private Bits(long serial, Bits low, Bits high, long[] words) {
      this.serial = serial;
      this.low = low;
      this.high = high;
      this.words = words;
    }
  }

  final Bits empty = new Bits();

  private final int rootWidth;
  private final ConsistencySearchBudget budget;

  /** A cache of pairs of serial numbers, of which the first node contains the second. */
  private final long[] inclusions;

  private long serials;

  PersistentBitSets(int bound, ConsistencySearchBudget budget) {
    this.budget = budget;
    int width = 2 * Integer.highestOneBit(Math.max(1, bound));
    rootWidth = Math.max(LEAF_BITS, width);
    inclusions = new long[width];
  }

  boolean contains(Bits set, int element) {
    Bits node = set;
    for (int half = rootWidth / 2; half >= LEAF_BITS; half /= 2) {
      node = (element & half) == 0 ? node.low : node.high;
    }
    return (node.words[element % LEAF_BITS / Long.SIZE] & (1L << element)) != 0;
  }

  /** Returns a bound on the elements that is at most one leaf above the greatest. */
  int end(Bits set) {
    int start = 0;
    Bits node = set;
    for (int half = rootWidth / 2; half >= LEAF_BITS; half /= 2) {
      start += node.high == empty ? 0 : half;
      node = node.high == empty ? node.low : node.high;
    }
    return set == empty ? 0 : start + LEAF_BITS;
  }

  Bits with(Bits set, int element) {
    return with(set, rootWidth, element);
  }

  private Bits with(Bits node, int width, int element) {
    if (width == LEAF_BITS) {
      long[] words = node.words.clone();
      words[element % LEAF_BITS / Long.SIZE] |= 1L << element;
      return leaf(words);
    }
    int half = width / 2;
    return (element & half) == 0
        ? inner(with(node.low, half, element), node.high)
        : inner(node.low, with(node.high, half, element));
  }

  /** Returns the union. It is fastest if the second set adds little to the first. */
  Bits union(Bits one, Bits other) {
    return union(one, other, rootWidth);
  }

  private Bits union(Bits one, Bits other, int width) {
    if (one == other || other == empty) {
      return one;
    }
    if (one == empty) {
      return other;
    }
    int slot = slot(one, other);
    if (inclusions[slot] == one.serial && inclusions[slot + 1] == other.serial) {
      return one;
    }
    // Of two equal nodes all unions keep the older, so that sets come to share it.
    Bits older = one.serial < other.serial ? one : other;
    Bits newer = older == one ? other : one;
    Bits union =
        width == LEAF_BITS
            ? leafOf(older, newer)
            : innerOf(
                older,
                newer,
                union(one.low, other.low, width / 2),
                union(one.high, other.high, width / 2));
    slot = slot(union, other);
    inclusions[slot] = union.serial;
    inclusions[slot + 1] = other.serial;
    return union;
  }

  private Bits leafOf(Bits older, Bits newer) {
    long onlyOlder = 0;
    long onlyNewer = 0;
    for (int i = 0; i < LEAF_WORDS; i++) {
      onlyOlder |= older.words[i] & ~newer.words[i];
      onlyNewer |= newer.words[i] & ~older.words[i];
    }
    if (onlyOlder == 0 || onlyNewer == 0) {
      return onlyNewer == 0 ? older : newer;
    }
    long[] words = new long[LEAF_WORDS];
    Arrays.setAll(words, i -> older.words[i] | newer.words[i]);
    return leaf(words);
  }

  private Bits innerOf(Bits older, Bits newer, Bits low, Bits high) {
    if (low == older.low && high == older.high) {
      return older;
    }
    return low == newer.low && high == newer.high ? newer : inner(low, high);
  }

  private int slot(Bits container, Bits part) {
    return (int) Hash.mix((container.serial << 32) + part.serial) & (inclusions.length - 2);
  }

  /**
   * Visits the candidates below a bound that are in a set, but in neither of two others, from the
   * greatest down.
   *
   * @param candidates in ascending order
   * @param visitor returns whether to go on
   * @return whether it visited all
   */
  boolean visitExcept(
      Bits set, Bits one, Bits other, int[] candidates, int bound, IntPredicate visitor) {
    Difference difference = new Difference(candidates, visitor);
    difference.skipFrom(bound);
    return difference.visit(set, one, other, 0, rootWidth);
  }

  private final class Difference {
    private final int[] candidates;
    private final IntPredicate visitor;
    private int remaining;

    Difference(int[] candidates, IntPredicate visitor) {
      this.candidates = candidates;
      this.visitor = visitor;
      remaining = candidates.length;
    }

    boolean visit(Bits node, Bits one, Bits other, int start, int width) {
      if (node == empty || node == one || node == other || !hasCandidateFrom(start)) {
        return true;
      }
      if (width > LEAF_BITS) {
        int half = width / 2;
        return visit(node.high, one.high, other.high, start + half, half)
            && visit(node.low, one.low, other.low, start, half);
      }
      for (int i = LEAF_WORDS - 1; i >= 0; i--) {
        long word = node.words[i] & ~one.words[i] & ~other.words[i];
        if (word != 0 && !visitWord(word, start + i * Long.SIZE)) {
          return false;
        }
      }
      return true;
    }

    private boolean visitWord(long word, int start) {
      skipFrom(start + Long.SIZE);
      while (hasCandidateFrom(start)) {
        int element = candidates[--remaining];
        if ((word & (1L << element)) != 0 && !visitor.test(element)) {
          return false;
        }
      }
      return true;
    }

    void skipFrom(int element) {
      if (hasCandidateFrom(element)) {
        int found = Arrays.binarySearch(candidates, 0, remaining, element);
        remaining = found < 0 ? -found - 1 : found;
      }
    }

    private boolean hasCandidateFrom(int element) {
      return remaining > 0 && candidates[remaining - 1] >= element;
    }
  }

  /** Charges the budget for keeping a set in place of another, and returns the new one. */
  Bits replace(Bits old, Bits set) {
    hold(set, 1);
    hold(old, -1);
    return set;
  }

  /** Counts references, so that a shared node is charged once. */
  private void hold(Bits node, int change) {
    if (node != empty) {
      node.holders += change;
      if (node.holders == (change > 0 ? 1 : 0)) {
        budget.allocate((long) change * (node.words == empty.words ? INNER_BYTES : LEAF_BYTES));
        hold(node.low, change);
        hold(node.high, change);
      }
    }
  }

  private Bits leaf(long[] words) {
    return new Bits(++serials, empty, empty, words);
  }

  private Bits inner(Bits low, Bits high) {
    return new Bits(++serials, low, high, empty.words);
  }
}
