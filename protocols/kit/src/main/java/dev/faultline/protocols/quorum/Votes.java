package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;

/** A vote tally that counts each member once. */
public final class Votes {
  private final QuorumSystem system;
  private final Phase phase;
  private long voters;

  /** Creates an empty tally. */
  public Votes(QuorumSystem system, Phase phase) {
    this.system = system;
    this.phase = phase;
  }

  /** Counts a vote. Duplicates and votes of non-members are ignored. */
  public void add(NodeId voter) {
    voters |= system.members().bit(voter);
  }

  /** Returns whether this member has voted. */
  public boolean has(NodeId voter) {
    return (voters & system.members().bit(voter)) != 0;
  }

  /** Returns the members whose votes count. */
  public Members members() {
    return system.members();
  }

  /** Returns whether the voters form a quorum. */
  public boolean isQuorum() {
    return system.isQuorum(phase, voters);
  }
}
