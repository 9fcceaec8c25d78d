package dev.faultline.protocols.paxos;

import dev.faultline.values.NodeId;
import java.util.Comparator;

/**
 * The number of a proposal (section 2.2). Rounds count; two proposers never issue the same ballot,
 * because each names itself, and one that restarts and has forgotten its rounds never repeats one,
 * because it has written down which life this is.
 *
 * @param round from 1
 * @param life of the proposer, from 1
 */
public record Ballot(long round, NodeId proposer, long life) implements Comparable<Ballot> {
  private static final Comparator<Ballot> ORDER =
      Comparator.comparingLong(Ballot::round)
          .thenComparing(Ballot::proposer)
          .thenComparingLong(Ballot::life);

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }

  /** {@code 3.n1}, and {@code 3.n1/2} in a second life. */
  @Override
  public String toString() {
    return round + "." + proposer + (life == 1 ? "" : "/" + life);
  }
}
