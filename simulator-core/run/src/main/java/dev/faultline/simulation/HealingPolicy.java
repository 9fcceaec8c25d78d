package dev.faultline.simulation;

/** Selects which faults are healed before the recovery phase checks for progress. */
public enum HealingPolicy {
  /** No faults are healed: the run ends, and progress is not checked. */
  NONE,

  /** All faults are healed; permanently stopped members stay down if enough others are up. */
  ALL,

  /**
   * Only a quorum of members, the links between them and the clients' links are healed. Cuts,
   * clogs, crashes and pauses remain elsewhere. TigerBeetle's simulator VOPR tests liveness this
   * way.
   */
  CORE
}
