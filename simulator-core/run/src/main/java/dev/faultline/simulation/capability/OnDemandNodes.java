package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A {@link Deployment} with nodes that start at their first message, and otherwise leave no trace.
 */
public interface OnDemandNodes {
  /** Returns nodes that {@link Deployment#node} creates. They are neither servers nor clients. */
  List<NodeId> onDemandNodes();
}
