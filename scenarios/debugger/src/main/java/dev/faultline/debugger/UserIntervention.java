package dev.faultline.debugger;

import dev.faultline.values.NodeId;

/** A change that the user made to a run. Times are virtual nanoseconds. */
sealed interface UserIntervention {
  long when();

  /** The user crashed a node. */
  record Stopped(NodeId node, long when) implements UserIntervention {}

  /** The user restarted a node. */
  record Started(NodeId node, long when) implements UserIntervention {}

  /** The user dropped a message in flight, or delivered it early. */
  record Redirected(MessageBatch batch, long when) implements UserIntervention {}
}
