package dev.faultline.flow;

import dev.faultline.values.NodeId;
import java.util.function.Consumer;

/**
 * The processors, disk and network interface of a node, for work that takes long. Callbacks run as
 * separate handlers, and all activities end with the incarnation that started them.
 */
public interface NodeHardwareModel {
  /**
   * Computes on a core of its own. The computation slows down and pauses with the machine.
   *
   * @param nanos the duration on a machine that is not slowed
   */
  FlowHandle compute(long nanos, Runnable done);

  /**
   * Starts a transfer that begins or ends at this node. It gets a max-min fair share of each disk,
   * network interface, rack uplink and link on its path. It models only the transmission time:
   * content and latency are those of the messages that the protocol sends before and after it.
   *
   * <p>It stalls while a node on the path is paused or a link is blocked, and permanently once a
   * node on the path has been down. It fails at once if a reachable machine resets the connection,
   * because its process has ended.
   *
   * @param timeoutNanos how long it may stall before it fails, as a socket timeout
   * @param failed receives the nearest node on the path that does not respond
   */
  FlowHandle transfer(
      BulkTransfer transfer, long timeoutNanos, Runnable done, Consumer<NodeId> failed);
}
