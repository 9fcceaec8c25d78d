package dev.faultline.flow;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.network.Bandwidth;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A bandwidth that transfers share: a disk, a throttle, or one direction of a network link. */
final class SharedBandwidth implements Comparable<SharedBandwidth> {
  static final SharedBandwidth[] NONE = {};

  private final double nominalCapacity;

  /** Flows with one bottleneck have one rate, so only the first to complete needs an event. */
  private final FlowTimer nextCompletion;

  private @Nullable BulkTransferFlow next;

  /** In bytes per nanosecond. */
  double capacity;

  /** Lists a flow once for each time that its path uses this resource. */
  final List<BulkTransferFlow> flows = new ArrayList<>();

  /** The sum of the shares of its flows. */
  double load;

  // The state that MaxMinAllocator keeps for each resource.
  boolean isAffected;
  int order;
  int unallocatedFlows;
  double unallocatedCapacity;
  double highestUnaffectedRate;
  double fairShare;

  SharedBandwidth(Engine engine, Bandwidth bandwidth) {
    this.nominalCapacity = (double) bandwidth.bitsPerSecond() / 8e9;
    this.capacity = nominalCapacity;
    this.nextCompletion = new FlowTimer(engine, this::completeNext);
  }

  /** Divides the nominal capacity by a factor, and returns whether that changed the capacity. */
  boolean slowBy(double factor) {
    double before = capacity;
    capacity = nominalCapacity / factor;
    return capacity != before;
  }

  /** Returns whether capacity that becomes free could speed up any of its flows. */
  boolean isBottleneck() {
    return next != null;
  }

  void remove(BulkTransferFlow flow) {
    flows.remove(flow);
    load -= flow.share;
    if (flows.isEmpty()) {
      load = 0; // Discards the accumulated rounding error.
      next = null;
    }
  }

  /** Gives the fair share to each flow whose bottleneck this is. */
  void applyFairShare() {
    next = null;
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < flows.size(); i++) {
      BulkTransferFlow flow = flows.get(i);
      if (flow.bottleneck == this) {
        double remaining = flow.setRate(fairShare);
        if (remaining < least) {
          least = remaining;
          next = flow;
        }
      }
    }
    if (next == null) {
      nextCompletion.cancel();
    } else {
      nextCompletion.setAfter(next.remainingNanos());
    }
  }

  private void completeNext(Event event) {
    // The flow may have left at this instant, before the allocator has run.
    if (next != null && next.bottleneck == this) {
      next.finish(event);
    }
  }

  @Override
  public int compareTo(SharedBandwidth other) {
    return fairShare == other.fairShare
        ? Integer.compare(order, other.order)
        : Double.compare(fairShare, other.fairShare);
  }
}
