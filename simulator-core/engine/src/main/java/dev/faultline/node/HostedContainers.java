package dev.faultline.node;

import dev.faultline.values.NodeId;
import dev.faultline.work.ContainerCpu;
import dev.faultline.work.CpuLimits;
import dev.faultline.work.HostCpu;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** The containers of one host. It passes what happens to the host's machine on to them. */
final class HostedContainers<M> implements ContainerRuntime<M> {

  private final Machine<M> host;
  private final World world;
  private final HostCpu cpu;
  private final SequencedMap<NodeId, SimulatedContainer<M>> containers = new LinkedHashMap<>();

  /** A removed container keeps its name on the network; never iterated. */
  private final Map<NodeId, SimulatedContainer<M>> removed = new HashMap<>();

  /** The host's active slowdowns, which also apply to containers that are created later. */
  private final List<Slowed> slowdowns = new ArrayList<>();

  private record Slowed(double factor, long byNanos) {}

  HostedContainers(Machine<M> host, World world, int cores) {
    this.host = host;
    this.world = world;
    this.cpu = new HostCpu(cores);
  }

  @Override
  public ContainerHandle<M> create(NodeId id, NodeId group, CpuLimits limits) {
    SimulatedContainer<M> container = containers.getOrDefault(id, removed.get(id));
    if (container == null) {
      container = new SimulatedContainer<>(world, host, cpu, id, group, limits, () -> remove(id));
      containers.put(id, container);
      Machine<M> machine = container.machine();
      world.network().connect(machine);
      machine.drift(host.clock().drift());
      slowdowns.forEach(slowed -> machine.slow(slowed.factor(), slowed.byNanos()));
      world.hooks().created(container);
    }
    return container;
  }

  private void remove(NodeId id) {
    SimulatedContainer<M> container = containers.remove(id);
    if (container != null) {
      removed.put(id, container);
    }
  }

  SequencedMap<NodeId, ContainerCpu> cpus() {
    SequencedMap<NodeId, ContainerCpu> cpus = new LinkedHashMap<>();
    containers.forEach((id, container) -> cpus.put(id, container.cpu()));
    return cpus;
  }

  void forEach(Consumer<Machine<M>> action) {
    containers.values().forEach(container -> action.accept(container.machine()));
  }

  /** Starts the containers whose start the host has requested. */
  void startRequested() {
    containers.values().forEach(container -> container.startIfRequested(0));
  }

  /** Ends all processes together with the host's. */
  void hostEnded(Termination how) {
    containers.values().forEach(container -> container.hostEnded(how));
  }

  void slow(double factor, long byNanos) {
    slowdowns.add(new Slowed(factor, byNanos));
    forEach(machine -> machine.slow(factor, byNanos));
  }

  void endSlow(double factor, long byNanos) {
    slowdowns.remove(new Slowed(factor, byNanos));
    forEach(machine -> machine.endSlow(factor, byNanos));
  }
}
