package dev.faultline.campaign.swarm;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.scenario.fault.Pool;
import dev.faultline.scenario.fault.Scene;
import dev.faultline.simulation.Orchestration;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Draws the targets of faults in a system that runs containers. Its hosts have no leader, and a
 * majority of them has no meaning.
 *
 * @param sizes draws everything except targets
 * @param includesPods whether services, pods and the control plane are targets too
 */
record OrchestratedFaultPool(
    FaultParameterGenerator sizes, Orchestration parts, boolean includesPods) implements Pool {

  private static final double POD_PROBABILITY = 0.55;
  private static final double INFRASTRUCTURE_PROBABILITY = 0.15;
  private static final double SITE_PROBABILITY = 0.3;

  @Override
  public Scene scene() {
    return sizes.scene();
  }

  @Override
  public Target anybody(Luck luck) {
    return includesPods && luck.at("infrastructure").chance(INFRASTRUCTURE_PROBABILITY)
        ? new Target.Named(List.of(luck.at("component").pick(parts.infrastructure())))
        : target(luck);
  }

  @Override
  public Target target(Luck luck) {
    if (includesPods && luck.at("pods").chance(POD_PROBABILITY)) {
      NodeId service = luck.at("service").pick(scene().services());
      return luck.at("whole").chance(0.5)
          ? new Target.Named(List.of(service))
          : new Target.RandomOf(1, service.name());
    }
    if (!scene().sites().isEmpty() && luck.at("sited").chance(SITE_PROBABILITY)) {
      return new Target.Named(luck.at("site").pick(scene().sites()).servers());
    }
    return new Target.Named(some(luck));
  }

  @Override
  public Target one(Luck luck) {
    return new Target.Named(List.of(luck.at("one").pick(scene().servers())));
  }

  @Override
  public List<NodeId> some(Luck luck) {
    return sizes.some(luck);
  }

  @Override
  public double size(double least, double most, Luck luck) {
    return sizes.size(least, most, luck);
  }

  @Override
  public Duration time(double least, double most, Luck luck) {
    return sizes.time(least, most, luck);
  }

  @Override
  public Distribution around(Duration median, Luck luck) {
    return sizes.around(median, luck);
  }

  @Override
  public BurstLoss bursts(Luck luck) {
    return sizes.bursts(luck);
  }
}
