package dev.faultline.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Keeps the rates of transfers max-min fair: each group of them has a bottleneck, which is a
 * saturated resource on which no transfer is faster.
 *
 * <p>After a change, progressive filling runs only over the affected groups: those whose bottleneck
 * has changed, or carries another affected group. It assumes that no new bottleneck arises. If it
 * then overloads a resource, or an unaffected group exceeds a fair share, that resource or group
 * becomes affected too, and the filling is repeated.
 */
final class MaxMinAllocator {
  /** Rates that differ only by rounding count as equal. */
  private static final double TOLERANCE = 1 + 1e-9;

  private final List<SharedBandwidth> resources = new ArrayList<>();
  private final List<TransferGroup> groups = new ArrayList<>();
  private final List<SharedBandwidth> bottlenecks = new ArrayList<>();
  private final List<SharedBandwidth> possiblyOverloaded = new ArrayList<>();
  private final PriorityQueue<SharedBandwidth> byFairShare = new PriorityQueue<>();

  private final Consumer<TransferGroup> rateSet;

  MaxMinAllocator(Consumer<TransferGroup> rateSet) {
    this.rateSet = rateSet;
  }

  /** Counts one more transfer in a group, which may be new. */
  void grow(TransferGroup group) {
    group.weight++;
    group.bottleneck = null;
    for (SharedBandwidth resource : group.resources) {
      resource.load += group.share;
      if (group.weight == 1) {
        resource.groups.add(group);
      }
      affect(resource);
    }
  }

  /** Counts one transfer less in a group, and forgets the group with its last. */
  void shrink(TransferGroup group) {
    group.weight--;
    group.bottleneck = null;
    for (SharedBandwidth resource : group.resources) {
      resource.load -= group.share;
      if (group.weight == 0) {
        resource.remove(group);
      }
      if (resource.isBottleneck()) {
        affect(resource);
      }
    }
  }

  /** Handles a new capacity, which may be too low for groups whose bottleneck is elsewhere. */
  void capacityChanged(SharedBandwidth resource) {
    resource.groups.forEach(group -> group.bottleneck = null);
    affect(resource);
  }

  boolean hasChanges() {
    return !resources.isEmpty();
  }

  /** Sets the rates that the changes since the last call affect. */
  void reallocate() {
    int expanded = 0;
    int filled;
    do {
      while (expanded < resources.size()) {
        affectGroupsLimitedBy(resources.get(expanded++));
      }
      filled = groups.size();
      fill();
      for (SharedBandwidth bottleneck : bottlenecks) {
        affectGroupsAboveFairShare(bottleneck);
      }
      affectOverloadedResources();
    } while (groups.size() > filled || resources.size() > expanded);
    for (SharedBandwidth resource : resources) {
      resource.applyFairShare();
      resource.isAffected = false;
    }
    for (TransferGroup group : groups) {
      group.isAffected = false;
      rateSet.accept(group);
    }
    resources.clear();
    groups.clear();
  }

  private void affect(SharedBandwidth resource) {
    if (!resource.isAffected) {
      resource.isAffected = true;
      resource.order = resources.size();
      resources.add(resource);
    }
  }

  private void affect(TransferGroup group) {
    group.isAffected = true;
    groups.add(group);
    for (SharedBandwidth resource : group.resources) {
      if (resource.isBottleneck()) {
        affect(resource);
      }
    }
  }

  private void affectOverloadedResources() {
    for (SharedBandwidth resource : possiblyOverloaded) {
      if (isOverloaded(resource)) {
        affect(resource);
      }
    }
    possiblyOverloaded.clear();
  }

  private static boolean isOverloaded(SharedBandwidth resource) {
    return resource.load > resource.capacity * TOLERANCE;
  }

  private void affectGroupsLimitedBy(SharedBandwidth resource) {
    for (TransferGroup group : resource.groups) {
      if (!group.isAffected && (group.bottleneck == null || group.bottleneck == resource)) {
        affect(group);
      }
    }
  }

  private void affectGroupsAboveFairShare(SharedBandwidth bottleneck) {
    if (bottleneck.highestUnaffectedRate <= bottleneck.fairShare * TOLERANCE) {
      return;
    }
    for (TransferGroup group : bottleneck.groups) {
      if (!group.isAffected && group.rate() > bottleneck.fairShare * TOLERANCE) {
        affect(group);
      }
    }
  }

  /** Saturates resources in the order of their fair shares, which only rise in the process. */
  private void fill() {
    bottlenecks.clear();
    byFairShare.clear();
    for (SharedBandwidth resource : resources) {
      enqueue(resource);
    }
    for (int unallocated = groups.size(); unallocated > 0; ) {
      SharedBandwidth next = byFairShare.remove();
      if (next.unallocatedTransfers == 0) {
        continue;
      }
      double share = next.unallocatedCapacity / next.unallocatedTransfers;
      if (share > next.fairShare) {
        next.fairShare = share;
        byFairShare.add(next);
      } else {
        unallocated -= saturate(next);
      }
    }
  }

  private void enqueue(SharedBandwidth resource) {
    resource.unallocatedTransfers = 0;
    resource.highestUnaffectedRate = 0;
    resource.unallocatedCapacity = resource.capacity;
    for (TransferGroup group : resource.groups) {
      if (group.isAffected) {
        group.bottleneck = null;
        resource.unallocatedTransfers += group.weight;
      } else {
        resource.unallocatedCapacity -= group.rate() * group.weight;
        resource.highestUnaffectedRate = Math.max(resource.highestUnaffectedRate, group.rate());
      }
    }
    if (resource.unallocatedTransfers > 0) {
      resource.fairShare = resource.unallocatedCapacity / resource.unallocatedTransfers;
      byFairShare.add(resource);
    }
  }

  /** Allocates the fair share to the unallocated groups of a resource, and returns their number. */
  private int saturate(SharedBandwidth bottleneck) {
    int allocated = 0;
    bottlenecks.add(bottleneck);
    for (TransferGroup group : bottleneck.groups) {
      if (group.bottleneck == null) {
        allocate(group, bottleneck);
        allocated++;
      }
    }
    return allocated;
  }

  private void allocate(TransferGroup group, SharedBandwidth bottleneck) {
    double increase = (bottleneck.fairShare - group.share) * group.weight;
    group.bottleneck = bottleneck;
    group.share = bottleneck.fairShare;
    for (SharedBandwidth resource : group.resources) {
      resource.load += increase;
      if (resource.isAffected) {
        resource.unallocatedTransfers -= group.weight;
        resource.unallocatedCapacity -= group.share * group.weight;
      } else if (isOverloaded(resource)) {
        possiblyOverloaded.add(resource);
      }
    }
  }
}
