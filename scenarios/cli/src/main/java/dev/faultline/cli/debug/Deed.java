package dev.faultline.cli.debug;

import dev.faultline.values.NodeId;

/** Something that was done to a run by hand. Times are virtual nanoseconds. */
sealed interface Deed {
  /** Where the run stood. */
  long when();

  /** A node was stopped. */
  record Stopped(NodeId node, long when) implements Deed {}

  /** A node was started again. */
  record Started(NodeId node, long when) implements Deed {}

  /** Something else became of messages that had been sent. */
  record Redirected(Sending sending, long when) implements Deed {}
}
