package dev.faultline.simulation.external;

import dev.faultline.simulation.Deployment;
import java.util.List;

/**
 * A configuration whose nodes run in other processes than the simulator. Such a run takes seconds
 * instead of milliseconds, and its CPU time and memory are not those of this JVM. Its deployment
 * offers the configuration as a {@linkplain Deployment#capability capability}.
 */
public interface ExternalProcessConfig {

  /** Returns the files and folders that the processes read, as entries of a class path. */
  List<String> inputs();

  /** Returns the names of the facts that can trigger faults, which no invariant reveals. */
  List<String> factNames();

  /** Returns the names of the violations that nodes report themselves, whatever the checks. */
  List<String> failureNames();

  /** Returns the real servers that this machine would run, each with its version. */
  default List<String> installedServers() {
    return List.of();
  }

  /** Returns whether each run needs a JVM of its own, whose memory limits the parallel runs. */
  default boolean usesWorkerJvms() {
    return true;
  }
}
