package dev.faultline.protocols.hashing;

import dev.faultline.values.Require;
import java.util.function.IntPredicate;
import org.apiguardian.api.API;

/**
 * Modulo hashing. It distributes keys evenly and ignores weights, and nearly every key moves when
 * the number of members changes.
 */
@API(status = API.Status.STABLE)
public record Modulo(int members) implements Placement {
  public Modulo {
    Require.atLeast(1, "members", members);
  }

  @Override
  public int first(long key, IntPredicate eligible) {
    int owner = Math.floorMod(key, members);
    for (int step = 0; step < members; step++) {
      int member = (owner + step) % members;
      if (eligible.test(member)) {
        return member;
      }
    }
    return NONE;
  }
}
