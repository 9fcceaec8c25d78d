package dev.faultline.protocols.hashing;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.apiguardian.api.API;

/**
 * Gives each key an order of preference among some members; the first is its owner. Keys are
 * well-mixed hashes, and members are told by their places in the list that it was made of. It never
 * changes.
 */
@API(status = API.Status.STABLE)
public interface Placement {
  /** In the place of a member, where none is eligible. */
  int NONE = -1;

  /** The eligible member that the key prefers, or {@link #NONE}. */
  int first(long key, IntPredicate eligible);

  /** The memory that its table takes, for those who keep many. */
  default long tableBytes() {
    return 0;
  }

  default int owner(long key) {
    return first(key, member -> true);
  }

  /**
   * The eligible member that comes after so many others, or {@link #NONE}: a replica, or the next
   * to try.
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
