package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import java.util.List;

/** The capability of a {@link Deployment} in which generated faults must not stop every server. */
public interface StoppableServers {

  /** Returns the servers that generated faults may stop. */
  List<NodeId> stoppableServers();
}
