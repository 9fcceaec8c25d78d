package dev.faultline.protocols.services;

import dev.faultline.order.Release;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** An object that the API server stores. A write replaces the whole object. */
public sealed interface ApiObject {

  NodeId name();

  /**
   * A pod template.
   *
   * @param revision 0 for the version that runs at the start; each rollout takes the next number
   * @param image the revision that introduced its image
   */
  record Template(int revision, int image, Release release) {
    public static final Template INITIAL = new Template(0, 0, Release.HEALTHY);
  }

  /** The part of a pod that its kubelet reports. */
  record PodStatus(boolean isRunning, boolean isReady, int restarts) {
    public static final PodStatus PENDING = new PodStatus(false, false, 0);
    public static final PodStatus READY = new PodStatus(true, true, 0);
  }

  /** How far the deletion of a pod has got. A deleted pod stays as a tombstone for watchers. */
  enum Lifecycle {
    ACTIVE,
    TERMINATING,
    DELETED
  }

  /** Whether a pod is among the endpoints of its service, as in an EndpointSlice. */
  enum Routing {
    NONE,
    READY,
    /** Serving but terminating: it gets traffic only while no pod is ready. */
    TERMINATING
  }

  /**
   * A pod.
   *
   * @param number counts the pods of its service from 1
   * @param host empty until it is scheduled
   * @param isStandby whether it is a database pod other than the primary
   */
  record Pod(
      NodeId name,
      int service,
      int number,
      Template template,
      Optional<NodeId> host,
      PodStatus status,
      Lifecycle lifecycle,
      boolean isStandby)
      implements ApiObject {

    public boolean isActive() {
      return lifecycle == Lifecycle.ACTIVE;
    }

    /** Returns whether it is ready and not being deleted. */
    public boolean isHealthy() {
      return isActive() && status.isReady();
    }

    public boolean isOn(NodeId node) {
      return host.isPresent() && host.get().equals(node);
    }

    public Routing routing() {
      if (isStandby || !status.isReady() || lifecycle == Lifecycle.DELETED) {
        return Routing.NONE;
      }
      return isActive() ? Routing.READY : Routing.TERMINATING;
    }

    public Pod boundTo(NodeId node) {
      return new Pod(
          name, service, number, template, Optional.of(node), status, lifecycle, isStandby);
    }

    public Pod with(PodStatus next) {
      return new Pod(name, service, number, template, host, next, lifecycle, isStandby);
    }

    public Pod asStandby(boolean standby) {
      return new Pod(name, service, number, template, host, status, lifecycle, standby);
    }

    /** Requests its deletion, which only a scheduled pod's kubelet has to confirm. */
    public Pod terminating() {
      return host.isEmpty() ? deleted() : in(Lifecycle.TERMINATING);
    }

    public Pod deleted() {
      return in(Lifecycle.DELETED);
    }

    private Pod in(Lifecycle next) {
      return new Pod(name, service, number, template, host, status, next, isStandby);
    }
  }

  /** The pods that a Deployment wants of one template. */
  record ReplicaSet(Template template, int replicas) {}

  /**
   * The part of a Deployment that its controller writes.
   *
   * @param sets oldest first, without empty old ones
   * @param scaledFor the number of replicas for which the sets were sized
   * @param podsCreated the number of the latest pod
   * @param completed the revision of the template whose rollout has completed; -1 during a rollout
   */
  record DeploymentStatus(List<ReplicaSet> sets, int scaledFor, int podsCreated, int completed) {
    public DeploymentStatus {
      sets = List.copyOf(sets);
    }
  }

  /** A Deployment, which is named like its service. */
  record ServiceDeployment(
      NodeId name, int service, int replicas, Template template, DeploymentStatus status)
      implements ApiObject {

    public ServiceDeployment scaledTo(int count) {
      return new ServiceDeployment(name, service, count, template, status);
    }

    public ServiceDeployment with(Template next) {
      return new ServiceDeployment(name, service, replicas, next, status);
    }

    public ServiceDeployment with(DeploymentStatus next) {
      return new ServiceDeployment(name, service, replicas, template, next);
    }

    public boolean isComplete() {
      return status.completed() == template.revision();
    }
  }

  /** A host, which Kubernetes calls a Node. */
  record HostState(NodeId name, boolean isReady, boolean isCordoned) implements ApiObject {
    public boolean isSchedulable() {
      return isReady && !isCordoned;
    }
  }
}
