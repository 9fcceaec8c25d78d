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

  /** Transfers with one bottleneck have one rate, so only the first to complete needs an event. */
  private final FlowTimer nextCompletion;

  private @Nullable TransferGroup next;

  /** In bytes per nanosecond. */
  double capacity;

  // The state that TransferGrouper keeps for each resource.
  boolean isContended = true;

  /** Lists a transfer once for each time that its path uses this resource. */
  final List<BulkTransferFlow> transfers = new ArrayList<>();

  /** The sum of the reservations of its transfers. */
  double reserved;

  // The state that MaxMinAllocator keeps for each resource.
  /** Like {@link #transfers}, but empty unless it is contended. */
  final List<TransferGroup> groups = new ArrayList<>();

  /** The sum of the shares of the transfers in its groups. */
  double load;

  boolean isAffected;
  int order;
  int unallocatedTransfers;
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

  /** Returns whether capacity that becomes free could speed up any of its transfers. */
  boolean isBottleneck() {
    return next != null;
  }

  void remove(BulkTransferFlow transfer) {
    transfers.remove(transfer);
    if (transfers.isEmpty()) {
      reserved = 0; // Discards the accumulated rounding error.
    }
  }

  void remove(TransferGroup group) {
    groups.remove(group);
    if (groups.isEmpty()) {
      load = 0; // Discards the accumulated rounding error.
      next = null;
    }
  }

  /** Gives the fair share to each group whose bottleneck this is. */
  void applyFairShare() {
    next = null;
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < groups.size(); i++) {
      TransferGroup group = groups.get(i);
      if (group.bottleneck == this) {
        group.setRate(fairShare);
        double remaining = group.remaining(group.firstToComplete());
        if (remaining < least) {
          least = remaining;
          next = group;
        }
      }
    }
    if (next == null) {
      nextCompletion.cancel();
    } else {
      nextCompletion.setAfter(next.nanosFor(least));
    }
  }

  private void completeNext(Event event) {
    // The group may have changed at this instant, before the allocator has run.
    if (next != null && next.bottleneck == this) {
      next.firstToComplete().finish(event);
    }
  }

  @Override
  public int compareTo(SharedBandwidth other) {
    return fairShare == other.fairShare
        ? Integer.compare(order, other.order)
        : Double.compare(fairShare, other.fairShare);
  }
}
