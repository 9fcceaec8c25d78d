package dev.faultline.trace;

import dev.faultline.values.NodeId;

/** A trace listener that also keeps the nodes' logs. Without one, logs take no memory. */
public interface LogTape extends Tape {

  /** Called for each {@link LogLine} and {@link LogMark}, after the handler has returned. */
  void logged(long event, long time, NodeId node, Fact entry);

  /**
   * Called when a node ends. A second call for the same event gives a more exact reason.
   *
   * @param how a phrase that follows the node's name
   */
  void terminated(long event, long time, NodeId node, String how);
}
