package dev.faultline.node;

import org.apiguardian.api.API;

/** How an incarnation of a node ends. */
@API(status = API.Status.STABLE)
public enum Termination {
  /** The machine lost power: unsynced writes may be lost, and its peers hear nothing. */
  CRASH,
  /** The process was killed: unsynced writes survive, and its connections are reset. */
  KILL,
  /** The process exited after it was asked to stop; otherwise like a kill. */
  EXIT
}
