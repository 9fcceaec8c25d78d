package dev.faultline.trace;

import dev.faultline.values.NodeId;

/** A trace listener that also keeps the nodes' logs. Without one, logs take no memory. */
public interface NodeLogListener extends TraceListener {

  /** Called for each {@link LogLine} and {@link LogMark}, after the handler has returned. */
  void logged(long event, long time, NodeId node, Fact entry);

  /**
   * Called when a node ends, whether it has a log or not.
   *
   * @param how a phrase that follows the node's name
   */
  void terminated(long event, long time, NodeId node, String how);

  /** Called after {@link #terminated} if the cause was that the node's program failed a check. */
  void failed(long event, long time, NodeId node, String check);
}
