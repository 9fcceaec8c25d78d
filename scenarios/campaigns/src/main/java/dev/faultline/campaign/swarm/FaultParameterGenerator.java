package dev.faultline.campaign.swarm;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.Placement.Site;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the targets of faults, and their magnitudes, such as delays, which are scaled to the
 * protocol's timeouts.
 *
 * @param reported whether the fault starts on a trigger, so that the server that set off the
 *     trigger can be its target
 */
public record FaultParameterGenerator(
    FaultGenerationContext scene,
    SimulatedEnvironmentGenerator world,
    DefaultFuzzRanges usual,
    boolean reported)
    implements FaultParameterSource {
  private static final double GROUP_PROBABILITY = 0.5;
  private static final double CLIENT_PROBABILITY = 0.15;
  private static final double SITE_PROBABILITY = 0.4;

  /**
   * Draws the target of a fault that may also hit clients. Clients are chosen only occasionally,
   * and only if the system has groups of servers with different roles.
   */
  @Override
  public Target anybody(SeededRandom random) {
    boolean client =
        !scene.groups().isEmpty()
            && !scene.clients().isEmpty()
            && random.at("client").chance(CLIENT_PROBABILITY);
    return client ? of(Target.Group.CLIENTS, random) : target(random);
  }

  private static Target of(String group, SeededRandom random) {
    return random.at("all").chance(0.3) ? new Target.Group(group) : new Target.RandomOf(1, group);
  }

  @Override
  public Target target(SeededRandom random) {
    if (reported && random.at("reporter").chance(0.7)) {
      return new Target.Reporter();
    }
    if (!scene.sites().isEmpty() && random.at("sited").chance(SITE_PROBABILITY)) {
      return site(random);
    }
    if (!scene.groups().isEmpty() && random.at("grouped").chance(GROUP_PROBABILITY)) {
      return of(random.at("group").pick(scene.groups()), random);
    }
    List<Target> targets = new ArrayList<>();
    targets.add(new Target.RandomNodes(1));
    targets.add(new Target.Named(List.of(random.at("server").pick(scene.servers()))));
    targets.add(new Target.All());
    if (scene.servers().size() > 1) {
      targets.add(new Target.RandomNodes(1));
      targets.add(new Target.Leader());
      targets.add(new Target.Leader());
      targets.add(new Target.Follower());
      targets.add(new Target.Majority());
    }
    if (scene.servers().size() > 2) {
      targets.add(new Target.Minority());
      targets.add(new Target.RandomNodes(2));
    }
    return random.at("target").pick(targets);
  }

  /** Draws a region, zone or rack: a fixed one, or a random one of its kind at each injection. */
  private Target site(SeededRandom random) {
    Site site = random.at("site").pick(scene.sites());
    if (random.at("same").chance(0.3)) {
      return new Target.Named(site.servers());
    }
    return new Target.RandomSets(
        1,
        scene.sites().stream()
            .filter(other -> other.extent() == site.extent())
            .map(Site::servers)
            .toList());
  }

  @Override
  public Target one(SeededRandom random) {
    Target any = reported ? new Target.Reporter() : new Target.RandomNodes(1);
    return random
        .at("one")
        .pick(List.of(any, new Target.Leader(), new Target.Leader(), new Target.Follower()));
  }

  @Override
  public List<NodeId> some(SeededRandom random) {
    NodeId first = random.at("first").pick(scene.servers());
    NodeId second = random.at("second").pick(scene.servers());
    boolean two = random.at("two").chance(0.3) && !first.equals(second);
    return two ? List.of(first, second) : List.of(first);
  }

  @Override
  public double size(double least, double most, SeededRandom random) {
    return ValueRangeSampler.rounded(random.logUniform(least, most));
  }

  @Override
  public Duration time(double least, double most, SeededRandom random) {
    return usual.drawn(least, most, random);
  }

  @Override
  public Distribution around(Duration median, SeededRandom random) {
    return DistributionGenerator.around(median, random);
  }

  @Override
  public BurstLoss bursts(SeededRandom random) {
    return world.bursts(random);
  }
}
