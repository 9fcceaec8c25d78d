package dev.faultline.node;

import org.apiguardian.api.API;

/** A request to stop in order, as SIGTERM is. The node runs on until it exits or is killed. */
@API(status = API.Status.STABLE)
public interface Shutdown {
  /** How long the node had, from the request on, before it is killed. */
  long graceNanos();

  /** Ends the incarnation at this instant, after the present handler. What it has sent arrives. */
  void exit();
}
