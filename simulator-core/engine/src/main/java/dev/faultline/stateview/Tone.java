package dev.faultline.stateview;

import org.apiguardian.api.API;

/** The colour of a cell or step. */
@API(status = API.Status.STABLE)
public enum Tone {
  NEUTRAL,
  /** Something is in progress or waits. */
  PENDING,
  GOOD,
  BAD
}
