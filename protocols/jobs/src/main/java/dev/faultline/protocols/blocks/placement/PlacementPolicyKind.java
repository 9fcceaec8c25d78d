package dev.faultline.protocols.blocks.placement;

/** The setting that selects a placement policy. */
public enum PlacementPolicyKind {
  RANDOM,
  RACK_AWARE,
  COPYSETS;

  /**
   * Creates the policy for a cluster with at least {@code replication} data nodes.
   *
   * @param scatterWidth how many other nodes share blocks with a node; only copysets use it
   */
  public PlacementPolicy policy(RackTopology racks, int replication, int scatterWidth) {
    return switch (this) {
      case RANDOM -> new RandomPolicy(racks, replication);
      case RACK_AWARE -> new RackAwarePolicy(racks, replication);
      case COPYSETS -> new CopysetPolicy(racks, replication, scatterWidth);
    };
  }
}
