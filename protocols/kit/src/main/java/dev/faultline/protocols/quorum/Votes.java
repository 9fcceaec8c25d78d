package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** Those who have voted, each counted once. */
@API(status = API.Status.STABLE)
public final class Votes {
  private final QuorumSystem system;
  private final Phase phase;
  private long voters;

  /** Nobody has voted yet. */
  public Votes(QuorumSystem system, Phase phase) {
    this.system = system;
    this.phase = phase;
  }

  /** Counts a vote; one of a stranger, or one that was counted, changes nothing. */
  public void add(NodeId voter) {
    voters |= system.members().bit(voter);
  }

  /** Has this member voted? */
  public boolean has(NodeId voter) {
    return (voters & system.members().bit(voter)) != 0;
  }

  /** Do those who voted decide? */
  public boolean isQuorum() {
    return system.isQuorum(phase, voters);
  }
}
