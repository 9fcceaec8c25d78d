package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.consistency.WriteVisibilityTracker.Scope;

/** What the check of a session guarantee assumes about the replicas, which clients cannot see. */
enum ReplicaAssumptions {
  /** A violation contradicts the definition of Terry et al., whatever the replicas held. */
  NONE,

  /** Those that the {@link #warning} states. Causal consistency implies them. */
  ALL;

  /** Returns whether a guarantee is about the state of a replica, and not the view of a session. */
  static boolean constrainsReplicas(ConsistencyModel model) {
    return model == MONOTONIC_WRITES || model == WRITES_FOLLOW_READS;
  }

  Scope scope(ConsistencyModel model) {
    return this == NONE && constrainsReplicas(model) ? Scope.OPERATION : Scope.SESSION;
  }

  static String warning(ConsistencyModel model) {
    return "The violation of "
        + model.key()
        + " assumes that "
        + (constrainsReplicas(model)
            ? "no session moved to a lagging replica between two reads, and that "
            : "")
        + "the store orders a write after the values that its session meant to overwrite. Otherwise, the history violates only causal consistency for certain.";
  }
}
