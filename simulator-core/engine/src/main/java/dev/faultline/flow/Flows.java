package dev.faultline.flow;

import dev.faultline.engine.Engine;
import dev.faultline.network.Bandwidth;
import dev.faultline.network.BandwidthLimit;
import dev.faultline.network.Network;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The transfers and computations of one run, and the resources that they share. */
public final class Flows {
  final Engine engine;
  final Network network;
  final MaxMinAllocator allocator;
  private final List<Flow> running = new ArrayList<>();
  private final NodeTable<Resource> disks = new NodeTable<>();
  private final Map<BandwidthLimit, Resource> links = new HashMap<>();

  public Flows(Engine engine, Network network) {
    this.engine = engine;
    this.network = network;
    this.allocator = new MaxMinAllocator(engine);
    network.onLinksChanged(this::refresh);
  }

  /** See {@link Hardware#compute}. */
  public Activity compute(FlowHost owner, long nanos, Runnable done) {
    Require.atLeast(0, "the duration of a computation", nanos);
    return start(new Computation(this, owner, nanos, done));
  }

  /** See {@link Hardware#transfer}. */
  public Activity transfer(
      FlowHost owner,
      Transfer transfer,
      long timeoutNanos,
      Runnable done,
      Consumer<NodeId> failed) {
    return start(new TransferFlow(this, owner, transfer, timeoutNanos, done, failed));
  }

  /** Sets the bandwidth of a machine's disk, unless it has one already. */
  public void limitDisk(FlowHost machine, Bandwidth bandwidth) {
    if (disks.get(machine.id()) == null) {
      disks.add(machine.id(), new Resource(engine, bandwidth));
      machineChanged(machine);
    }
  }

  /** Called when a machine has started, stopped, paused or resumed, or has changed its speed. */
  public void machineChanged(FlowHost machine) {
    Resource disk = disks.get(machine.id());
    if (disk != null && disk.slowBy(machine.diskSlowness())) {
      allocator.capacityChanged(disk);
    }
    refresh();
  }

  /** Goes backwards, because removing a flow moves the last one into its place. */
  private void refresh() {
    for (int i = running.size() - 1; i >= 0; i--) {
      Flow flow = running.get(i);
      if (flow.isOrphaned()) {
        flow.cancel();
      } else {
        flow.refresh();
      }
    }
  }

  private Activity start(Flow flow) {
    flow.index = running.size();
    running.add(flow);
    flow.refresh();
    return flow;
  }

  void remove(Flow flow) {
    Flow last = running.removeLast();
    if (last != flow) {
      running.set(flow.index, last);
      last.index = flow.index;
    }
    flow.index = -1;
  }

  FlowHost host(NodeId node) {
    if (network.endpoint(node) instanceof FlowHost host) {
      return host;
    }
    throw new IllegalArgumentException("the path of a transfer has the unknown node " + node);
  }

  void addDisk(FlowHost machine, List<Resource> resources) {
    Resource disk = disks.get(machine.id());
    if (disk != null) {
      resources.add(disk);
      machine.diskAwaited();
    }
  }

  void addLinks(FlowHost from, FlowHost to, List<Resource> resources) {
    for (BandwidthLimit limit : network.transferLimits(from, to)) {
      resources.add(links.computeIfAbsent(limit, first -> new Resource(engine, first.bandwidth())));
    }
  }
}
