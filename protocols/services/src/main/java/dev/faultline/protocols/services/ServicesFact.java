package dev.faultline.protocols.services;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.Locale;

/** The events of the orchestrator and of monitoring. Faults can be triggered by them. */
public sealed interface ServicesFact extends Fact {

  record PodScheduled(NodeId pod, NodeId host) implements ServicesFact {
    @Override
    public String describe() {
      return "bound " + pod + " to " + host;
    }
  }

  record PodUnschedulable(NodeId pod) implements ServicesFact {
    @Override
    public String describe() {
      return "found no host for " + pod;
    }
  }

  /** The API server has stored a change of a pod's place among the endpoints. */
  record EndpointChanged(NodeId pod, ApiObject.Routing routing, long revision)
      implements ServicesFact {
    @Override
    public String describe() {
      return routing == ApiObject.Routing.READY
          ? "added " + pod + " to the endpoints"
          : "removed " + pod + " from the endpoints";
    }
  }

  record PodTerminating(NodeId pod) implements ServicesFact {
    @Override
    public String describe() {
      return "began to terminate " + pod;
    }
  }

  /** A probe has reached its failure threshold. A startup or liveness probe orders a restart. */
  record ProbeFailed(NodeId pod, ServicesMessage.ProbeKind probe) implements ServicesFact {
    @Override
    public String describe() {
      return "saw " + pod + " fail its " + probe.name().toLowerCase(Locale.ROOT) + " probe";
    }
  }

  record ContainerRestarted(NodeId pod, int restarts) implements ServicesFact {
    @Override
    public String describe() {
      return "restarted " + pod + " (restart " + restarts + ")";
    }
  }

  record ImagePullFailed(NodeId pod) implements ServicesFact {
    @Override
    public String describe() {
      return "could not pull the image of " + pod;
    }
  }

  record RolloutStarted(NodeId service, int revision) implements ServicesFact {
    @Override
    public String describe() {
      return "began to roll out revision " + revision + " of " + service;
    }
  }

  /**
   * A step of a rolling update, as the API server counts it.
   *
   * @param pods the pods that are not being deleted, after the step
   * @param ready those of them that are ready
   * @param created the pods that the step created
   * @param terminatedReady the ready pods that it terminated
   * @param lostUnseen the pods that have stopped being ready since the state on which the
   *     controller based the step
   */
  record RolloutStepped(
      NodeId service,
      int replicas,
      int pods,
      int ready,
      int created,
      int terminatedReady,
      int lostUnseen)
      implements ServicesFact {
    @Override
    public String describe() {
      return "left "
          + service
          + " with "
          + pods
          + " pods, "
          + ready
          + " ready, for "
          + replicas
          + " replicas";
    }
  }

  record RolloutCompleted(NodeId service, int revision) implements ServicesFact {
    @Override
    public String describe() {
      return "completed revision " + revision + " of " + service;
    }
  }

  /** A rollout has exceeded its progress deadline. It is not rolled back. */
  record RolloutStalled(NodeId service, int revision) implements ServicesFact {
    @Override
    public String describe() {
      return "saw revision " + revision + " of " + service + " exceed its progress deadline";
    }
  }

  record Scaled(NodeId service, int from, int to) implements ServicesFact {
    @Override
    public String describe() {
      return "scaled " + service + " from " + from + " to " + to + " replicas";
    }
  }

  /** A drain has evicted a ready pod, and left {@code ready} others. */
  record PodEvicted(NodeId pod, NodeId service, int replicas, int ready) implements ServicesFact {
    @Override
    public String describe() {
      return "evicted " + pod + ", which left " + ready + " of " + replicas + " replicas ready";
    }
  }

  record HostNotReady(NodeId host) implements ServicesFact, Detection {
    @Override
    public NodeId suspect() {
      return host;
    }

    @Override
    public String describe() {
      return "marked " + host + " as not ready";
    }
  }

  record HostReady(NodeId host) implements ServicesFact {
    @Override
    public String describe() {
      return "marked " + host + " as ready";
    }
  }

  record PrimaryPromoted(NodeId pod) implements ServicesFact {
    @Override
    public String describe() {
      return "promoted " + pod + " to primary";
    }
  }

  record AlertFired(String alert, boolean pages, long lagNanos) implements ServicesFact {
    @Override
    public String describe() {
      return (pages ? "paged for " : "filed a ticket for ") + alert;
    }
  }

  record AlertResolved(String alert, boolean pages, long lagNanos) implements ServicesFact {
    @Override
    public String describe() {
      return "resolved " + alert;
    }
  }

  /** The replicas of all services that are not ready, as the API server sees them. */
  record UnreadyReplicas(long value) implements ServicesFact, Level {
    @Override
    public String level() {
      return "unreadyReplicas";
    }

    @Override
    public boolean outlivesCrashes() {
      return true;
    }
  }
}
