package dev.faultline.family.services.campaign;

import dev.faultline.campaign.swarm.FaultParameterGenerator;
import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.simulation.OrchestrationSpec;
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
record ContainerFaultParameterSource(
    FaultParameterGenerator sizes, OrchestrationSpec parts, boolean includesPods)
    implements FaultParameterSource {

  private static final double POD_PROBABILITY = 0.55;
  private static final double INFRASTRUCTURE_PROBABILITY = 0.15;
  private static final double SITE_PROBABILITY = 0.3;

  @Override
  public FaultGenerationContext scene() {
    return sizes.scene();
  }

  @Override
  public Target anybody(SeededRandom random) {
    return includesPods && random.at("infrastructure").chance(INFRASTRUCTURE_PROBABILITY)
        ? new Target.Named(List.of(random.at("component").pick(parts.infrastructure())))
        : target(random);
  }

  @Override
  public Target target(SeededRandom random) {
    if (includesPods && random.at("pods").chance(POD_PROBABILITY)) {
      NodeId service = random.at("service").pick(scene().services());
      return random.at("whole").chance(0.5)
          ? new Target.Named(List.of(service))
          : new Target.RandomOf(1, service.name());
    }
    if (!scene().sites().isEmpty() && random.at("sited").chance(SITE_PROBABILITY)) {
      return new Target.Named(random.at("site").pick(scene().sites()).servers());
    }
    return new Target.Named(some(random));
  }

  @Override
  public Target one(SeededRandom random) {
    return new Target.Named(List.of(random.at("one").pick(scene().servers())));
  }

  @Override
  public List<NodeId> some(SeededRandom random) {
    return sizes.some(random);
  }

  @Override
  public double size(double least, double most, SeededRandom random) {
    return sizes.size(least, most, random);
  }

  @Override
  public Duration time(double least, double most, SeededRandom random) {
    return sizes.time(least, most, random);
  }

  @Override
  public Distribution around(Duration median, SeededRandom random) {
    return sizes.around(median, random);
  }

  @Override
  public BurstLoss bursts(SeededRandom random) {
    return sizes.bursts(random);
  }
}
