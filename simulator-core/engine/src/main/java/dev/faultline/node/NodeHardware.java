package dev.faultline.node;

import dev.faultline.flow.Activity;
import dev.faultline.flow.Flows;
import dev.faultline.flow.Hardware;
import dev.faultline.flow.Transfer;
import dev.faultline.network.Bandwidth;
import dev.faultline.values.NodeId;
import java.util.function.Consumer;

/** The {@link Hardware} of one incarnation of a node. */
public final class NodeHardware implements Hardware {
  private final Incarnation<?> incarnation;
  private final Flows flows;

  private NodeHardware(Context<?> context) {
    Context<?> outermost = context;
    while (outermost instanceof EmbeddedProtocolContext<?, ?> embedded) {
      outermost = embedded.outer();
    }
    this.incarnation = Incarnation.of(outermost);
    this.flows = incarnation.world().flows();
  }

  /** Returns the hardware of the node that owns a context, which may be an embedded one. */
  public static Hardware of(Context<?> context) {
    return new NodeHardware(context);
  }

  /**
   * Returns the hardware of a node whose disk has a limited bandwidth.
   *
   * @param diskBandwidth shared by reads and writes; the same in every call for one node
   */
  public static Hardware of(Context<?> context, Bandwidth diskBandwidth) {
    NodeHardware hardware = new NodeHardware(context);
    hardware.flows.limitDisk(hardware.incarnation.machine(), diskBandwidth);
    return hardware;
  }

  @Override
  public Activity compute(long nanos, Runnable done) {
    incarnation.requireAlive();
    return flows.compute(incarnation.machine(), nanos, done);
  }

  @Override
  public Activity transfer(
      Transfer transfer, long timeoutNanos, Runnable done, Consumer<NodeId> failed) {
    incarnation.requireAlive();
    return flows.transfer(incarnation.machine(), transfer, timeoutNanos, done, failed);
  }
}
