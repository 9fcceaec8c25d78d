package dev.faultline.protocols.multipaxos;

import dev.faultline.values.NodeId;
import java.util.Comparator;

/**
 * A proposal number (Paxos Made Simple, section 2.2). It includes the server's name, which keeps
 * the ballots of different servers disjoint and breaks ties between equal rounds.
 *
 * @param round from 1; 0 only in {@link #NONE}
 * @param server the server that owns the ballot
 */
public record Ballot(long round, NodeId server) implements Comparable<Ballot> {
  /** A sentinel that is lower than every real ballot. */
  public static final Ballot NONE = new Ballot(0, NodeId.of("nobody"));

  private static final Comparator<Ballot> ORDER =
      Comparator.comparingLong(Ballot::round).thenComparing(Ballot::server);

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }

  boolean isAbove(Ballot other) {
    return compareTo(other) > 0;
  }

  static Ballot highest(Ballot one, Ballot other) {
    return one.isAbove(other) ? one : other;
  }

  @Override
  public String toString() {
    return round + "." + server;
  }
}
