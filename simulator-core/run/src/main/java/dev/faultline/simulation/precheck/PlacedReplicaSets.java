package dev.faultline.simulation.precheck;

import dev.faultline.fault.Effect;
import dev.faultline.network.Topology;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import java.util.List;

/** A deployment whose replica sets depend on the failure domains of a run. */
public interface PlacedReplicaSets {
  /** Returns the replica sets that hold throughout a run; none if they are not known. */
  static List<ReplicaSet> of(Deployment<?> deployment, RunSettings run) {
    return deployment
        .capability(PlacedReplicaSets.class)
        .filter(placed -> !PlannedFaults.of(run).has(Effect.Order.class))
        .map(placed ->
            placed.replicaSets(Topology.of(run.network().geography(), run.placement()), run))
        .orElseGet(() -> ServerTraits.of(deployment).replicaSets());
  }

  /** Returns the replica sets of a run without admin commands; none if they change anyway. */
  List<ReplicaSet> replicaSets(Topology topology, RunSettings run);
}
