package dev.faultline.protocols.hashing;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A node that owns keys. Which ones depends on its name.
 *
 * @param weight at least 1; its share of the keys is in proportion
 */
@API(status = API.Status.STABLE)
public record Member(NodeId id, int weight) {
  /** Tables keep the place of a member in 16 bits. */
  static final int MOST = 1 << Character.SIZE;

  public Member {
    Require.atLeast(1, "weight", weight);
  }

  /** The n-th of its pseudo-random numbers. */
  long hash(long n) {
    return Hash.mix(Hash.combine(id.key(), n));
  }

  static long totalWeight(List<Member> members) {
    return members.stream().mapToLong(Member::weight).sum();
  }
}
