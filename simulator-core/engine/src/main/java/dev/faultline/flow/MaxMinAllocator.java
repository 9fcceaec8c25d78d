package dev.faultline.flow;

import dev.faultline.engine.Engine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Keeps the rates of transfers max-min fair: each flow has a bottleneck, which is a saturated
 * resource on which no flow is faster.
 *
 * <p>After a change, progressive filling runs only over the affected flows: those whose bottleneck
 * has changed, or carries another affected flow. It assumes that no new bottleneck arises. If it
 * then overloads a resource, or an unaffected flow exceeds a fair share, that resource or flow
 * becomes affected too, and the filling is repeated.
 */
final class MaxMinAllocator {
  /** Rates that differ only by rounding count as equal. */
  private static final double TOLERANCE = 1 + 1e-9;

  private final List<SharedBandwidth> resources = new ArrayList<>();
  private final List<BulkTransferFlow> flows = new ArrayList<>();
  private final List<SharedBandwidth> bottlenecks = new ArrayList<>();
  private final List<SharedBandwidth> possiblyOverloaded = new ArrayList<>();
  private final PriorityQueue<SharedBandwidth> byFairShare = new PriorityQueue<>();

  /** Batches the changes of one instant. */
  private final FlowTimer reallocation;

  MaxMinAllocator(Engine engine) {
    this.reallocation = new FlowTimer(engine, event -> reallocate());
  }

  /** Sets the resources that a flow uses; without any, its rate is zero. */
  void assign(BulkTransferFlow flow, SharedBandwidth[] used) {
    if (Arrays.equals(flow.resources, used)) {
      return;
    }
    for (SharedBandwidth resource : flow.resources) {
      resource.remove(flow);
      if (resource.isBottleneck()) {
        changed(resource);
      }
    }
    flow.resources = used;
    flow.bottleneck = null;
    flow.share = 0;
    flow.setRate(0);
    for (SharedBandwidth resource : used) {
      resource.flows.add(flow);
      changed(resource);
    }
  }

  /** Handles a new capacity, which may be too low for flows whose bottleneck is elsewhere. */
  void capacityChanged(SharedBandwidth resource) {
    resource.flows.forEach(flow -> flow.bottleneck = null);
    changed(resource);
  }

  private void changed(SharedBandwidth resource) {
    affect(resource);
    reallocation.setAfter(0);
  }

  private void reallocate() {
    int expanded = 0;
    int filled;
    do {
      while (expanded < resources.size()) {
        affectFlowsLimitedBy(resources.get(expanded++));
      }
      filled = flows.size();
      fill();
      for (SharedBandwidth bottleneck : bottlenecks) {
        affectFlowsAboveFairShare(bottleneck);
      }
      affectOverloadedResources();
    } while (flows.size() > filled || resources.size() > expanded);
    for (SharedBandwidth resource : resources) {
      resource.applyFairShare();
      resource.isAffected = false;
    }
    for (BulkTransferFlow flow : flows) {
      flow.isAffected = false;
    }
    resources.clear();
    flows.clear();
  }

  private void affect(SharedBandwidth resource) {
    if (!resource.isAffected) {
      resource.isAffected = true;
      resource.order = resources.size();
      resources.add(resource);
    }
  }

  private void affect(BulkTransferFlow flow) {
    flow.isAffected = true;
    flows.add(flow);
    for (SharedBandwidth resource : flow.resources) {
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

  private void affectFlowsLimitedBy(SharedBandwidth resource) {
    for (BulkTransferFlow flow : resource.flows) {
      if (!flow.isAffected && (flow.bottleneck == null || flow.bottleneck == resource)) {
        affect(flow);
      }
    }
  }

  private void affectFlowsAboveFairShare(SharedBandwidth bottleneck) {
    if (bottleneck.highestUnaffectedRate <= bottleneck.fairShare * TOLERANCE) {
      return;
    }
    for (BulkTransferFlow flow : bottleneck.flows) {
      if (!flow.isAffected && flow.rate() > bottleneck.fairShare * TOLERANCE) {
        affect(flow);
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
    for (int unallocated = flows.size(); unallocated > 0; ) {
      SharedBandwidth next = byFairShare.remove();
      if (next.unallocatedFlows == 0) {
        continue;
      }
      double share = next.unallocatedCapacity / next.unallocatedFlows;
      if (share > next.fairShare) {
        next.fairShare = share;
        byFairShare.add(next);
      } else {
        unallocated -= saturate(next);
      }
    }
  }

  private void enqueue(SharedBandwidth resource) {
    resource.unallocatedFlows = 0;
    resource.highestUnaffectedRate = 0;
    resource.unallocatedCapacity = resource.capacity;
    for (BulkTransferFlow flow : resource.flows) {
      if (flow.isAffected) {
        flow.bottleneck = null;
        resource.unallocatedFlows++;
      } else {
        resource.unallocatedCapacity -= flow.rate();
        resource.highestUnaffectedRate = Math.max(resource.highestUnaffectedRate, flow.rate());
      }
    }
    if (resource.unallocatedFlows > 0) {
      resource.fairShare = resource.unallocatedCapacity / resource.unallocatedFlows;
      byFairShare.add(resource);
    }
  }

  /** Allocates the fair share to the unallocated flows of a resource, and returns their number. */
  private int saturate(SharedBandwidth bottleneck) {
    int allocated = 0;
    bottlenecks.add(bottleneck);
    for (BulkTransferFlow flow : bottleneck.flows) {
      if (flow.bottleneck == null) {
        allocate(flow, bottleneck);
        allocated++;
      }
    }
    return allocated;
  }

  private void allocate(BulkTransferFlow flow, SharedBandwidth bottleneck) {
    double increase = bottleneck.fairShare - flow.share;
    flow.bottleneck = bottleneck;
    flow.share = bottleneck.fairShare;
    for (SharedBandwidth resource : flow.resources) {
      resource.load += increase;
      if (resource.isAffected) {
        resource.unallocatedFlows--;
        resource.unallocatedCapacity -= flow.share;
      } else if (isOverloaded(resource)) {
        possiblyOverloaded.add(resource);
      }
    }
  }
}
