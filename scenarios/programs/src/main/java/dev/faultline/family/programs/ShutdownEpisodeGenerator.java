package dev.faultline.family.programs;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.util.List;

/** Draws graceful shutdowns with time to finish, as in a deployment. */
record ShutdownEpisodeGenerator(FaultPlan plan) {

  /** Stops one server, or two in turn, so that the second hands its work back to the first. */
  void shutdowns(SeededRandom random) {
    if (!plan.allows(FaultKind.STOP)) {
      return;
    }
    List<NodeId> servers = FaultPlan.shuffled(candidates(random), random);
    int count = Math.min(servers.size(), random.at("count").between(1, 2));
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("stop", i);
      Effect stop =
          new Effect.Stop(new Target.Named(List.of(servers.get(i))), Effect.Stop.USUAL_GRACE);
      double from = 0.2 * own.at("at").uniform();
      plan.add(
          plan.times().slot(i, count).once(plan.id(stop.kind().word()), from, 0.77, stop), own);
    }
  }

  /** Services are deployed far more often than the servers that they depend on. */
  private List<NodeId> candidates(SeededRandom random) {
    List<NodeId> all = plan.downtime().limits().stoppableServers();
    List<NodeId> services =
        all.stream().filter(server -> !plan.dependenciesOf(server).isEmpty()).toList();
    return services.isEmpty() || random.at("anyServer").chance(0.15) ? all : services;
  }
}
