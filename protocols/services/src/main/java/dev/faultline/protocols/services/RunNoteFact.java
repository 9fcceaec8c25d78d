package dev.faultline.protocols.services;

import dev.faultline.protocols.services.ServicesMessage.ProbeKind;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;

/** Events after which a result depends on an assumption of the model, which the summary names. */
public sealed interface RunNoteFact extends SilentFact {

  /** A gRPC client knows none of the ready pods, and may not resolve their name yet. */
  record ResolutionDelayed(NodeId caller) implements RunNoteFact {}

  /** A probe without an endpoint has passed while requests had waited longer than its timeout. */
  record ProbeBypassedQueue(int service, ProbeKind probe) implements RunNoteFact {}

  /**
   * A pod of a StatefulSet is bound to another host than the one on which its volume was created.
   */
  record VolumeMoved(int service) implements RunNoteFact {}

  /** A pod of a StatefulSet is evicted from a host whose kubelet cannot confirm its deletion. */
  record ReplicaStuck(int service) implements RunNoteFact {}

  /** A rollout starts while the autoscaler keeps more replicas than the scenario states. */
  record ReplicasKept(int service, int replicas) implements RunNoteFact {}
}
