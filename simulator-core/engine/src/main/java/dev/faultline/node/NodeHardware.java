package dev.faultline.node;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.flow.FlowHandle;
import dev.faultline.flow.FlowScheduler;
import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.network.Bandwidth;
import dev.faultline.values.NodeId;
import java.util.function.Consumer;

/** The {@link NodeHardwareModel} of one incarnation of a node. */
public final class NodeHardware implements NodeHardwareModel {
  private final NodeIncarnationContext<?> incarnation;
  private final FlowScheduler flows;

  private NodeHardware(Context<?> context) {
    Context<?> outermost = context;
    while (outermost instanceof EmbeddedProtocolContext<?, ?> embedded) {
      outermost = embedded.outer();
    }
    this.incarnation = NodeIncarnationContext.of(outermost);
    this.flows = incarnation.world().flows();
  }

  /** Returns the hardware of the node that owns a context, which may be an embedded one. */
  public static NodeHardwareModel of(Context<?> context) {
    return new NodeHardware(context);
  }

  /**
   * Returns the hardware of a node whose disk has a limited bandwidth.
   *
   * @param diskBandwidth shared by reads and writes; the same in every call for one node
   */
  public static NodeHardwareModel of(Context<?> context, Bandwidth diskBandwidth) {
    NodeHardware hardware = new NodeHardware(context);
    hardware.flows.limitDisk(hardware.incarnation.machine(), diskBandwidth);
    return hardware;
  }

  @Override
  public FlowHandle compute(long nanos, Runnable done) {
    incarnation.requireAlive();
    return flows.compute(incarnation.machine(), nanos, done);
  }

  @Override
  public FlowHandle transfer(
      BulkTransfer transfer, long timeoutNanos, Runnable done, Consumer<NodeId> failed) {
    incarnation.requireAlive();
    return flows.transfer(incarnation.machine(), transfer, timeoutNanos, done, failed);
  }
}
