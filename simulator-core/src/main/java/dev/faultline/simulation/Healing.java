package dev.faultline.simulation;

import org.apiguardian.api.API;

/** What ends with the fault phase, before the system has to make progress. */
@API(status = API.Status.STABLE)
public enum Healing {
  /** Nothing: the run is over, and progress is not judged. */
  NONE,

  /** All faults; members that stopped for good stay so, as long as enough are up. */
  ALL,

  /**
   * What keeps a quorum of the members from running and from hearing each other, and what keeps
   * clients from anybody. Cuts, clogs, crashes and pauses stay elsewhere. TigerBeetle's simulator
   * VOPR tests liveness so.
   */
  CORE
}
