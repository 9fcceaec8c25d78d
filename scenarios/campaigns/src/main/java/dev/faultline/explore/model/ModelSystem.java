package dev.faultline.explore.model;

import dev.faultline.disk.Disk;
import dev.faultline.network.Network;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedDeployment;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What all nodes of a search share. None of it changes. */
@IgnoredInStateHash
public final class ModelSystem {
  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final List<Class<?>> watched;
  private final List<NodeId> nodes;
  private final Topology topology;
  private final HandlerGuard guard;
  private final long operationTimeoutNanos;

  /**
   * @param watched the classes of messages and facts whose emission an invariant wants to see
   */
  public ModelSystem(
      Deployment<?> deployment, RunSettings settings, List<Class<?>> watched, CallWatcher calls) {
    this.deployment = deployment;
    this.settings = settings;
    this.watched = List.copyOf(watched);
    this.nodes = Stream.concat(settings.servers().stream(), settings.clients().stream()).toList();
    this.topology = Network.topology(settings.network(), settings.placement());
    this.guard = new HandlerGuard(GuardedDeployment.threadOf(deployment), calls);
    this.operationTimeoutNanos = settings.workload().map(this::timeoutNanos).orElse(0L);
  }

  private long timeoutNanos(WorkloadSettings load) {
    int requests =
        GuardedDeployment.service(load, deployment) instanceof DefaultTimeout timed
            ? timed.timedRequests()
            : 1;
    return requests * load.timeout().toNanos();
  }

  /** Returns the servers, and then the clients. */
  public List<NodeId> nodes() {
    return nodes;
  }

  public RunSettings settings() {
    return settings;
  }

  public boolean isClient(NodeId node) {
    return nodes.indexOf(node) >= settings.servers().size();
  }

  /** Returns a node that has not started yet. */
  public ModelNode create(NodeId node) {
    return new ModelNode(this, node);
  }

  List<Record> operationsOf(NodeId client) {
    return settings.operations().stream()
        .filter(each -> each.client().equals(client))
        .sorted(Comparator.comparing(PlannedOperation::at))
        .map(PlannedOperation::operation)
        .toList();
  }

  void format(NodeId node, Disk disk) {
    if (settings.nodes().contains(node)) {
      deployment.format(node, disk);
    } else if (settings.spares().contains(node)) {
      ServerTraits.of(deployment).formatSpare(disk);
    }
  }

  @SuppressWarnings("unchecked") // Nodes receive only the messages of their own protocol.
  Node<Object> program(Context<Object> context) {
    Deployment<Object> system = (Deployment<Object>) deployment;
    return isClient(context.self())
        ? system.client(settings.workload().orElseThrow().service(), context)
        : system.node(context);
  }

  boolean isWatched(Class<?> type) {
    return watched.stream().anyMatch(wanted -> wanted.isAssignableFrom(type));
  }

  Topology topology() {
    return topology;
  }

  HandlerGuard guard() {
    return guard;
  }

  long operationTimeoutNanos() {
    return operationTimeoutNanos;
  }
}
