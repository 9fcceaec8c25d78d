package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The servers that replicate one part of a system's state.
 *
 * @param tolerated how many of them may be stopped at once while that part stays available
 */
@API(status = API.Status.STABLE)
public record ReplicaSet(List<NodeId> servers, int tolerated) {
  /** A deployment that survives more stopped servers than its budget if they share few replicas. */
  public interface Provider {
    /** Returns all sets; the system is available while each is. */
    List<ReplicaSet> replicaSets();
  }

  public ReplicaSet {
    servers = servers.stream().sorted().toList();
  }

  /** Returns the replica sets of a system; empty if it declares none. */
  public static List<ReplicaSet> of(Deployment<?> system) {
    return GuardedDeployment.call(
        system, Provider.class, "replicaSets", Provider::replicaSets, List.of());
  }
}
