package dev.faultline.flow;

import dev.faultline.engine.Engine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Divides transfers into {@link TransferGroup}s, so that the cost of a change depends on the number
 * of groups. Hundreds of transfers across a saturated uplink form only a few groups, because they
 * differ only in disks and network interfaces that do not limit them.
 *
 * <p>{@link MaxMinAllocator} sees only the contended resources. On the others, the reservations of
 * the transfers fit into the capacity. Those resources cannot be overloaded, so the rates are
 * max-min fair with them too. A resource becomes contended when its reservations no longer fit, and
 * ceases to be when they are far below its capacity.
 */
final class TransferGrouper {
  /** Grouping pays only once this many transfers have shared a resource. */
  static final int MIN_TRANSFERS = 64;

  /** A reservation is this multiple of the rate, until the rate has changed by this factor. */
  private static final double HEADROOM = 2;

  private final Engine engine;
  private final MaxMinAllocator allocator = new MaxMinAllocator(this::reserveForRate);
  private final List<SharedBandwidth> overbooked = new ArrayList<>();

  /** Batches the changes of one instant. */
  private final FlowTimer reallocation;

  /** Until then, every resource is contended and every transfer is a group of its own. */
  private boolean isGrouping;

  TransferGrouper(Engine engine) {
    this.engine = engine;

    this.reallocation = new FlowTimer(engine, event -> reallocate());
  }

  /** Sets the resources that a transfer uses; without any, its rate is zero. */
  void assign(BulkTransferFlow transfer, SharedBandwidth[] used) {
    if (Arrays.equals(transfer.resources, used)) {
      return;
    }
    leaveGroup(transfer);
    for (SharedBandwidth resource : transfer.resources) {
      resource.remove(transfer);
    }
    for (SharedBandwidth resource : transfer.resources) {
      if (isGrouping && resource.reserved * HEADROOM < resource.capacity) {
        setContended(resource, false);
      }
    }
    transfer.resources = used;
    for (SharedBandwidth resource : used) {
      resource.transfers.add(transfer);
      isGrouping |= resource.transfers.size() >= MIN_TRANSFERS;
    }
    if (used.length > 0) {
      regroup(transfer);
    }
    if (allocator.hasChanges()) {
      reallocation.setAfter(0);
    }
  }

  void capacityChanged(SharedBandwidth resource) {
    checkReservations(resource);
    allocator.capacityChanged(resource);
    reallocation.setAfter(0);
  }

  private void reallocate() {
    do {
      while (!overbooked.isEmpty()) {
        setContended(overbooked.removeLast(), true);
      }
      allocator.reallocate();
    } while (!overbooked.isEmpty());
  }

  private void setContended(SharedBandwidth resource, boolean isContended) {
    if (resource.isContended != isContended) {
      resource.isContended = isContended;
      resource.transfers.forEach(this::regroup);
    }
  }

  private void regroup(BulkTransferFlow transfer) {
    SharedBandwidth[] contended = contendedAmong(transfer.resources);
    if (contended.length == 0) {
      // One of them will be its bottleneck.
      for (SharedBandwidth resource : transfer.resources) {
        setContended(resource, true);
      }
    } else if (transfer.group == null || !Arrays.equals(transfer.group.resources, contended)) {
      leaveGroup(transfer);
      TransferGroup group = groupFor(contended);
      group.add(transfer);
      allocator.grow(group);
      reserve(transfer, group.reservation);
    }
  }

  private static SharedBandwidth[] contendedAmong(SharedBandwidth[] resources) {
    SharedBandwidth[] contended = new SharedBandwidth[resources.length];
    int count = 0;
    for (SharedBandwidth resource : resources) {
      if (resource.isContended) {
        contended[count++] = resource;
      }
    }
    return count == resources.length ? resources : Arrays.copyOf(contended, count);
  }

  private TransferGroup groupFor(SharedBandwidth[] contended) {
    if (isGrouping) {
      for (TransferGroup group : contended[0].groups) {
        if (Arrays.equals(group.resources, contended)) {
          return group;
        }
      }
    }
    return new TransferGroup(engine, contended);
  }

  private void leaveGroup(BulkTransferFlow transfer) {
    TransferGroup group = transfer.group;
    if (group != null) {
      group.remove(transfer);
      allocator.shrink(group);
      reserve(transfer, -group.reservation);
    }
  }

  private void reserveForRate(TransferGroup group) {
    double rate = group.rate();
    if (rate > group.reservation || rate * HEADROOM * HEADROOM < group.reservation) {
      double increase = rate * HEADROOM - group.reservation;
      group.reservation = rate * HEADROOM;
      for (BulkTransferFlow transfer : group.transfers) {
        reserve(transfer, increase);
      }
    }
  }

  private void reserve(BulkTransferFlow transfer, double increase) {
    for (SharedBandwidth resource : transfer.resources) {
      resource.reserved += increase;
      checkReservations(resource);
    }
  }

  private void checkReservations(SharedBandwidth resource) {
    if (!resource.isContended && resource.reserved > resource.capacity) {
      overbooked.add(resource);
    }
  }
}
