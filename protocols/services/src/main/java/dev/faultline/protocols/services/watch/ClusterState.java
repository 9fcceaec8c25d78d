package dev.faultline.protocols.services.watch;

import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** A copy of the objects of the API server, without deleted pods. */
public final class ClusterState {

  private final List<ServiceDeployment> deployments;
  private final List<SequencedMap<NodeId, Pod>> pods = new ArrayList<>();
  private final SequencedMap<NodeId, HostState> hosts = new LinkedHashMap<>();

  /** Creates the state of a cluster that has these objects, the Deployments in their order. */
  public ClusterState(List<ApiObject> objects) {
    this.deployments = new ArrayList<>();
    objects.forEach(this::put);
  }

  public void put(ApiObject object) {
    switch (object) {
      case Pod pod when pod.lifecycle() == Lifecycle.DELETED ->
          pods.get(pod.service()).remove(pod.name());
      case Pod pod -> pods.get(pod.service()).put(pod.name(), pod);
      case HostState host -> hosts.put(host.name(), host);
      case ServiceDeployment deployment when deployment.service() < deployments.size() ->
          deployments.set(deployment.service(), deployment);
      case ServiceDeployment deployment -> {
        deployments.add(deployment);
        pods.add(new LinkedHashMap<>());
      }
    }
  }

  public ServiceDeployment deployment(int service) {
    return deployments.get(service);
  }

  /** Returns the pods of a service, including the terminating ones. */
  public Collection<Pod> pods(int service) {
    return pods.get(service).values();
  }

  public Stream<Pod> pods() {
    return pods.stream().flatMap(ofService -> ofService.values().stream());
  }

  public Optional<Pod> pod(int service, NodeId name) {
    return Optional.ofNullable(pods.get(service).get(name));
  }

  public int healthyPods(int service) {
    return (int) pods(service).stream().filter(Pod::isHealthy).count();
  }

  public Collection<HostState> hosts() {
    return hosts.values();
  }

  public HostState host(NodeId name) {
    return Objects.requireNonNull(hosts.get(name));
  }
}
