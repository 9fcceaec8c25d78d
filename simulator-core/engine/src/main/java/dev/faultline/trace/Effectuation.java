package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * The fact that a request was applied. A run counts the requests that were applied twice; applying
 * a copy on a replica does not count.
 */
@API(status = API.Status.STABLE)
public interface Effectuation extends Fact {
  /** Returns a hash that identifies the request across all its retries and duplicates. */
  long requestKey();
}
