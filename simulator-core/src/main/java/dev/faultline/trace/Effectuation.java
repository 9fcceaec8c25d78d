package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * The fact that a request took effect. A run counts those that did so twice; a replica's copy is
 * none.
 */
@API(status = API.Status.STABLE)
public interface Effectuation extends Fact {
  /** A hash of the request's identity: the same for all its attempts and copies. */
  long requestKey();
}
