package dev.faultline.campaign.swarm;

/**
 * How a {@linkplain TargetedSeeds targeted seed} aims its faults.
 *
 * @param profile of the system, which the seed keeps
 * @param rotatesQuorums whether it {@linkplain QuorumRotationGenerator rotates quorums}, or else
 *     has independent episodes of faults
 */
record Targeting(SystemProfile profile, boolean rotatesQuorums) {
  static Targeting inEpisodes(SystemProfile profile) {
    return new Targeting(profile, false);
  }
}
