package dev.faultline.protocols.paxos;

import dev.faultline.values.NodeId;
import java.util.Comparator;

/**
 * A proposal number (Paxos Made Simple, section 2.2). It includes the proposer's name, so that no
 * two proposers share a ballot, and the proposer's persisted incarnation, so that one that restarts
 * and forgets its rounds never reuses a ballot.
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
