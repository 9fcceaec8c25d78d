package dev.faultline.protocols.multipaxos;

import dev.faultline.values.NodeId;
import java.util.Comparator;
import org.apiguardian.api.API;

/**
 * The number of a proposal (Simple, section 2.2). Servers draw theirs from disjoint sets, because
 * each puts its own name in; the name breaks the tie between equal rounds.
 *
 * @param round from 1; 0 before the first
 * @param server who leads under it
 */
@API(status = API.Status.STABLE)
public record Ballot(long round, NodeId server) implements Comparable<Ballot> {
  /** Below every ballot that is ever used. */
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
