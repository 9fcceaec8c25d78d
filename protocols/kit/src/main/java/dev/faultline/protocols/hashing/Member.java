package dev.faultline.protocols.hashing;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;

/**
 * A node that owns keys. Its name determines which keys it gets.
 *
 * @param weight at least 1; its share of the keys is proportional to it
 */
public record Member(NodeId id, int weight) {
  /** The maximum number of members: tables store a member's index in 16 bits. */
  static final int MOST = 1 << Character.SIZE;

  public Member {
    Require.atLeast(1, "weight", weight);
  }

  /** Returns the n-th pseudo-random number derived from the member's name. */
  long hash(long n) {
    return Hash.mix(Hash.combine(id.key(), n));
  }

  static long totalWeight(List<Member> members) {
    return members.stream().mapToLong(Member::weight).sum();
  }
}
