package dev.faultline.protocols.quorum;

/** A quorum system in which any set of members of a given size is a quorum. */
record ThresholdQuorumSystem(Members members, int prepare, int accept) implements QuorumSystem {
  @Override
  public boolean isQuorum(Phase phase, long voters) {
    return Long.bitCount(voters) >= leastSize(phase);
  }

  @Override
  public int leastSize(Phase phase) {
    return switch (phase) {
      case PREPARE -> prepare;
      case ACCEPT -> accept;
    };
  }

  @Override
  public int survives() {
    return members.size() - Math.max(prepare, accept);
  }
}
