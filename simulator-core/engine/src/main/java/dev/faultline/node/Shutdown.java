package dev.faultline.node;

import org.apiguardian.api.API;

/** A graceful shutdown request, like SIGTERM. The node runs until it exits or is killed. */
@API(status = API.Status.STABLE)
public interface Shutdown {
  /** Returns the grace period: the time from the request until the node is killed. */
  long graceNanos();

  /** Ends the incarnation after the current handler. Messages already sent are still delivered. */
  void exit();
}
