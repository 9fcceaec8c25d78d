package dev.faultline.flow;

import dev.faultline.engine.Event;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running {@link BulkTransfer}, measured in bytes. It either flows or is stalled by a peer. */
final class BulkTransferFlow extends FluidFlow {
  private static final int DOWN = -1;

  private final BulkTransfer transfer;
  private final FlowHost[] path;

  /** The incarnation of each node on the path when the transfer started. */
  private final int[] lives;

  private final @Nullable SharedBandwidth throttle;
  private final long timeoutNanos;
  private final Runnable done;
  private final Consumer<NodeId> failed;

  /** When a stalled transfer fails, or one without any bandwidth limit completes. */
  private final FlowTimer deadline;

  private @Nullable FlowHost unresponsive;

  // The state that TransferGrouper keeps for each transfer.
  SharedBandwidth[] resources = SharedBandwidth.NONE;
  @Nullable TransferGroup group;

  /** The remaining bytes, minus the countdown of its group if it has one. */
  double offset;

  BulkTransferFlow(
      FlowScheduler flows,
      FlowHost owner,
      BulkTransfer transfer,
      long timeoutNanos,
      Runnable done,
      Consumer<NodeId> failed) {
    super(flows, owner, transfer.bytes());
    this.transfer = transfer;
    this.offset = (double) transfer.bytes();
    this.timeoutNanos = timeoutNanos;
    this.done = done;
    this.failed = failed;
    this.deadline = new FlowTimer(flows.engine, this::finish);
    this.throttle =
        transfer.limit().map(limit -> new SharedBandwidth(flows.engine, limit)).orElse(null);
    this.path = new FlowHost[transfer.path().size()];
    this.lives = new int[path.length];
    for (int i = 0; i < path.length; i++) {
      path[i] = flows.host(transfer.path().get(i));
      lives[i] = path[i].isUp() ? path[i].life() : DOWN;
    }
    if (path[0] != owner && path[path.length - 1] != owner) {
      throw new IllegalArgumentException(
          owner.id() + " is at neither end of the transfer along " + transfer.path());
    }
  }

  @Override
  void refresh() {
    for (FlowHost hop : path) {
      hop.transferScheduled();
    }
    if (stallAtFirstObstacle()) {
      return;
    }
    if (owner.isPaused()) {
      release();
    } else {
      flow();
    }
  }

  /** Follows the path from the owner's end, and returns whether a hop is out of order. */
  private boolean stallAtFirstObstacle() {
    int step = path[0] == owner ? 1 : -1;
    for (int i = step > 0 ? 1 : path.length - 2; i >= 0 && i < path.length; i += step) {
      FlowHost peer = path[i];
      boolean isReachable =
          flows.network.carriesTransfers(path[i - step], peer)
              && (peer == owner || !peer.isPaused());
      if (!isReachable || peer.life() != lives[i]) {
        stall(peer, isReachable && (peer.isUp() || peer.isRefusing()));
        return true;
      }
    }
    return false;
  }

  private void stall(FlowHost peer, boolean isReset) {
    flows.grouper.assign(this, SharedBandwidth.NONE);
    if (isReset) {
      deadline.setAfter(0);
    } else if (unresponsive == null) {
      deadline.setAfter(timeoutNanos);
    }
    unresponsive = peer;
  }

  private void flow() {
    unresponsive = null;
    flows.grouper.assign(this, requiredResources());
    if (resources.length == 0) {
      deadline.setAfter(0);
    } else {
      deadline.cancel();
    }
  }

  private SharedBandwidth[] requiredResources() {
    List<SharedBandwidth> required = new ArrayList<>();
    if (throttle != null) {
      required.add(throttle);
    }
    if (transfer.readsDisk()) {
      flows.addDisk(path[0], required);
    }
    for (int i = 1; i < path.length; i++) {
      flows.addLinks(path[i - 1], path[i], required);
      if (transfer.writesDisks()) {
        flows.addDisk(path[i], required);
      }
    }
    return required.toArray(SharedBandwidth.NONE);
  }

  void finish(Event event) {
    FlowHost peer = unresponsive;
    if (peer == null) {
      complete(event, done);
    } else {
      end(event, () -> failed.accept(peer.id()));
    }
  }

  @Override
  double remaining() {
    return group == null ? offset : group.remaining(this);
  }

  @Override
  void release() {
    flows.grouper.assign(this, SharedBandwidth.NONE);
    deadline.cancel();
    unresponsive = null;
  }
}
