package dev.faultline.protocols.hashing;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * Rendezvous hashing (highest random weight): the member with the highest score for a key owns it.
 * Weights use the logarithmic method, −weight / ln(hash). There is no table, so a lookup scores
 * every member.
 */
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
    for (int index = 0; index < members.size(); index++) {
      double score = score(members.get(index), key);
      if (score > highest && eligible.test(index)) {
        best = index;
        highest = score;
      }
    }
    return best;
  }

  /**
   * Returns a member's score for a key. If all weights are equal it skips the logarithm, which
   * would not change the ranking.
   */
  private double score(Member member, long key) {
    double uniform = (member.hash(key) >>> 11) * 0x1p-53;
    return weightsDiffer ? -member.weight() / StrictMath.log(uniform) : uniform;
  }
}
