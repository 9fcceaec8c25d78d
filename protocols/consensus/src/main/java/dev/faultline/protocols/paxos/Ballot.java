package dev.faultline.protocols.paxos;

import dev.faultline.values.NodeId;
import java.util.Comparator;

/**
 * A proposal number (Paxos Made Simple, section 2.2). The proposer's name keeps the ballots of
 * different proposers disjoint. Its persisted incarnation keeps it from reusing a ballot after a
 * restart.
 *
 * @param round from 1
 * @param life the proposer's incarnation, from 1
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

  /** Returns, for example, {@code 3.n1}, or {@code 3.n1/2} in the second incarnation. */
  @Override
  public String toString() {
    return round + "." + proposer + (life == 1 ? "" : "/" + life);
  }
}
