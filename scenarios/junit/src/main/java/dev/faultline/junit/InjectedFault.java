package dev.faultline.junit;

import org.apiguardian.api.API;

/** A fault that a {@link TestCluster} has injected. */
@API(status = API.Status.STABLE)
public final class InjectedFault {
  private final DirectedRun run;
  private final String id;

  InjectedFault(DirectedRun run, String id) {
    this.run = run;
    this.id = id;
  }

  /**
   * Ends the fault: a partition heals, held messages arrive in order, and a crashed node restarts.
   * It does nothing if the fault has ended.
   */
  public void end() {
    run.end(fault -> fault.id().equals(id));
  }
}
