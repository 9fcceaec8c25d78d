package dev.faultline.protocols.hashing;

import java.util.List;
import java.util.function.IntPredicate;
import org.apiguardian.api.API;

/**
 * Highest random weight: each member has a score for each key, and the highest wins. Weights count
 * by the logarithmic method, −weight / ln(hash). There is no table, and a look-up asks every
 * member.
 */
@API(status = API.Status.STABLE)
public final class Rendezvous implements Placement {
  private final List<Member> members;
  private final boolean weightsDiffer;

  public Rendezvous(List<Member> members) {
    this.members = List.copyOf(members);
    this.weightsDiffer =
        members.stream().anyMatch(member -> member.weight() != members.getFirst().weight());
  }

  @Override
  public int first(long key, IntPredicate eligible) {
    int best = NONE;
    double highest = Double.NEGATIVE_INFINITY;
    for (int place = 0; place < members.size(); place++) {
      double score = score(members.get(place), key);
      if (score > highest && eligible.test(place)) {
        best = place;
        highest = score;
      }
    }
    return best;
  }

  /** Among equal weights the logarithm would change no order. */
  private double score(Member member, long key) {
    double uniform = (member.hash(key) >>> 11) * 0x1p-53;
    return weightsDiffer ? -member.weight() / StrictMath.log(uniform) : uniform;
  }
}
