package dev.faultline.protocols.hashing;

import dev.faultline.values.Require;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * Consistent hashing in the manner of Ketama: each member has many points on a circle, and a key
 * belongs to the next point. As in nginx, the points of a member depend on its own weight alone, so
 * no key moves between members that stay.
 */
public final class Ring implements Placement {
  public static final int KETAMA_POINTS = 160;

  /**
   * The maximum number of points on the ring (16 MB). The number of points of every member is
   * halved until they fit.
   */
  private static final int MAX_POINTS = 1 << 21;

  private static final long INDEX_MASK = Member.MOST - 1;

  /** The sorted points: the high bits are a ring position, the low bits a member's index. */
  private final long[] points;

  public Ring(List<Member> members, int pointsPerWeight) {
    Require.between("members", members.size(), 1, Member.MOST);
    Require.atLeast(1, "points", pointsPerWeight);
    long weight = Member.totalWeight(members);
    double density = pointsPerWeight;
    while (density * weight > MAX_POINTS) {
      density /= 2;
    }
    LongStream.Builder all = LongStream.builder();
    for (int index = 0; index < members.size(); index++) {
      Member member = members.get(index);
      for (int n = 0; n < density * member.weight(); n++) {
        all.add((member.hash(n) & ~INDEX_MASK) | index);
      }
    }
    points = all.build().toArray();
    Arrays.sort(points);
  }

  /** Returns one key of each range between two points. */
  public LongStream keysOfRanges() {
    return Arrays.stream(points);
  }

  /** Returns the number of ranges. */
  public int ranges() {
    return points.length;
  }

  /** Returns the index of a key's range. {@link #first} treats all its keys alike. */
  public int rangeOf(long key) {
    int found = Arrays.binarySearch(points, key & ~INDEX_MASK);
    return (found >= 0 ? found : -found - 1) % points.length;
  }

  @Override
  public long tableBytes() {
    return (long) Long.BYTES * points.length;
  }

  @Override
  public int first(long key, IntPredicate eligible) {
    int next = rangeOf(key);
    for (int step = 0; step < points.length; step++) {
      int member = (int) (points[(next + step) % points.length] & INDEX_MASK);
      if (eligible.test(member)) {
        return member;
      }
    }
    return NONE;
  }
}
