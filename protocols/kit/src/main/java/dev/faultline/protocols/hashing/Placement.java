package dev.faultline.protocols.hashing;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.apiguardian.api.API;

/**
 * An immutable hashing scheme that gives each key a preference order of members; the first is its
 * owner. Keys are well-mixed hashes, and members are identified by their index in the member list.
 */
@API(status = API.Status.STABLE)
public interface Placement {
  /** The result when no member is eligible. */
  int NONE = -1;

  /** Returns the first eligible member in the key's preference order, or {@link #NONE}. */
  int first(long key, IntPredicate eligible);

  /** Returns the size of the lookup table, for callers that limit the memory of many tables. */
  default long tableBytes() {
    return 0;
  }

  default int owner(long key) {
    return first(key, member -> true);
  }

  /**
   * Returns the eligible member at position {@code others}, from 0, in the key's preference order,
   * or {@link #NONE}. Use it to choose a replica or a fallback.
   */
  default int after(int others, long key, IntPredicate eligible) {
    int found = first(key, eligible);
    if (others > 0) {
      BitSet passed = new BitSet();
      for (int i = 0; i < others && found != NONE; i++) {
        passed.set(found);
        found = first(key, member -> !passed.get(member) && eligible.test(member));
      }
    }
    return found;
  }
}
