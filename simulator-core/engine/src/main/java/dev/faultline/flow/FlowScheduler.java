package dev.faultline.flow;

import dev.faultline.engine.Engine;
import dev.faultline.network.Bandwidth;
import dev.faultline.network.BandwidthLimitedLink;
import dev.faultline.network.Network;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The transfers and computations of one run, and the resources that they share. */
public final class FlowScheduler {
  final Engine engine;
  final Network network;
  final TransferGrouper grouper;
  private final List<FluidFlow> running = new ArrayList<>();
  private final NodeIdMap<SharedBandwidth> disks = new NodeIdMap<>();
  private final Map<BandwidthLimitedLink, SharedBandwidth> links = new HashMap<>();

  public FlowScheduler(Engine engine, Network network) {
    this.engine = engine;
    this.network = network;
    this.grouper = new TransferGrouper(engine);
    network.onLinksChanged(this::refresh);
  }

  /** See {@link NodeHardwareModel#compute}. */
  public FlowHandle compute(FlowHost owner, long nanos, Runnable done) {
    Require.atLeast(0, "the duration of a computation", nanos);
    return start(new CpuWorkFlow(this, owner, nanos, done));
  }

  /** See {@link NodeHardwareModel#transfer}. */
  public FlowHandle transfer(
      FlowHost owner,
      BulkTransfer transfer,
      long timeoutNanos,
      Runnable done,
      Consumer<NodeId> failed) {
    return start(new BulkTransferFlow(this, owner, transfer, timeoutNanos, done, failed));
  }

  /** Sets the bandwidth of a machine's disk, unless it has one already. */
  public void limitDisk(FlowHost machine, Bandwidth bandwidth) {
    if (disks.get(machine.id()) == null) {
      disks.add(machine.id(), new SharedBandwidth(engine, bandwidth));
      machineChanged(machine);
    }
  }

  /** Called when a machine has started, stopped, paused or resumed, or has changed its speed. */
  public void machineChanged(FlowHost machine) {
    SharedBandwidth disk = disks.get(machine.id());
    if (disk != null && disk.slowBy(machine.diskSlowness())) {
      grouper.capacityChanged(disk);
    }
    refresh();
  }

  /** Goes backwards, because removing a flow moves the last one into its place. */
  private void refresh() {
    for (int i = running.size() - 1; i >= 0; i--) {
      FluidFlow flow = running.get(i);
      if (flow.isOrphaned()) {
        flow.cancel();
      } else {
        flow.refresh();
      }
    }
  }

  private FlowHandle start(FluidFlow flow) {
    flow.index = running.size();
    running.add(flow);
    flow.refresh();
    return flow;
  }

  void remove(FluidFlow flow) {
    FluidFlow last = running.removeLast();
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

  void addDisk(FlowHost machine, List<SharedBandwidth> resources) {
    SharedBandwidth disk = disks.get(machine.id());
    if (disk != null) {
      resources.add(disk);
      machine.diskAwaited();
    }
  }

  void addLinks(FlowHost from, FlowHost to, List<SharedBandwidth> resources) {
    for (BandwidthLimitedLink limit : network.transferLimits(from, to)) {
      resources.add(
          links.computeIfAbsent(limit, first -> new SharedBandwidth(engine, first.bandwidth())));
    }
  }
}
