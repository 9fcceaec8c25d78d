package dev.faultline.simulation;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A {@link Deployment} that says how its servers differ from replicas of one state. Every method
 * has a default, and a {@link ForwardingDeployment} forwards each one that it does not override.
 */
@API(status = API.Status.STABLE)
public interface ServerTraits {
  /** Returns the traits of any deployment: its own, or else the defaults. */
  static ServerTraits of(Deployment<?> deployment) {
    return deployment.capability(ServerTraits.class).orElseGet(() -> new ServerTraits() {});
  }

  /**
   * Returns the servers that replicate no state among themselves, such as load balancers, caches
   * and single brokers. The partitions {@code isolate} and {@code split} cut them off from clients
   * too. Any other server keeps its clients, because a replica that still answers without its peers
   * is the case to test.
   */
  default List<NodeId> standaloneServers() {
    return List.of();
  }

  /**
   * Returns the servers on which a scenario may inject the fault {@code errors}. Each of them calls
   * {@link dev.faultline.node.Context#drawInjectedError} for its requests.
   */
  default List<NodeId> errorTargets() {
    return List.of();
  }

  /**
   * Returns all replica sets, if they never change and the system is available while each is. It
   * then survives more stopped servers than its budget if they share few replicas.
   */
  default List<ReplicaSet> replicaSets() {
    return List.of();
  }

  /**
   * Returns the servers that hold each replicated item at the start of a run, or a sample of the
   * items; by default those of {@link #replicaSets}. The conformance test checks that they are
   * spread over failure domains.
   */
  default List<List<NodeId>> initialPlacement(Topology topology) {
    return replicaSets().stream().map(ReplicaSet::servers).toList();
  }

  /**
   * Returns the time per message that the factor of a {@code slow} fault multiplies if the scenario
   * sets no service time. A server that waits for neither work nor syncs needs one, or the factor
   * would multiply zero. It applies only while the server is slowed.
   */
  default Duration nominalServiceTime(NodeId server) {
    return Duration.ZERO;
  }

  /**
   * Prepares the disk of a spare like {@link Deployment#format}, so that it differs from a lost
   * disk. By default it stays blank.
   */
  default void formatSpare(Disk disk) {}
}
