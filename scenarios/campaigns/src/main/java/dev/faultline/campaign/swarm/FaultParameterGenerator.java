package dev.faultline.campaign.swarm;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.Placement.Site;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.scenario.fault.Pool;
import dev.faultline.scenario.fault.Scene;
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
record FaultParameterGenerator(
    Scene scene, EnvironmentGenerator world, DefaultFuzzRanges usual, boolean reported)
    implements Pool {
  private static final double GROUP_PROBABILITY = 0.5;
  private static final double CLIENT_PROBABILITY = 0.15;
  private static final double SITE_PROBABILITY = 0.4;

  /**
   * Draws the target of a fault that may also hit clients. Clients are chosen only occasionally,
   * and only if the system has groups of servers with different roles.
   */
  @Override
  public Target anybody(Luck luck) {
    boolean client =
        !scene.groups().isEmpty()
            && !scene.clients().isEmpty()
            && luck.at("client").chance(CLIENT_PROBABILITY);
    return client ? of(Target.Group.CLIENTS, luck) : target(luck);
  }

  private static Target of(String group, Luck luck) {
    return luck.at("all").chance(0.3) ? new Target.Group(group) : new Target.RandomOf(1, group);
  }

  @Override
  public Target target(Luck luck) {
    if (reported && luck.at("reporter").chance(0.7)) {
      return new Target.Reporter();
    }
    if (!scene.sites().isEmpty() && luck.at("sited").chance(SITE_PROBABILITY)) {
      return site(luck);
    }
    if (!scene.groups().isEmpty() && luck.at("grouped").chance(GROUP_PROBABILITY)) {
      return of(luck.at("group").pick(scene.groups()), luck);
    }
    List<Target> targets = new ArrayList<>();
    targets.add(new Target.RandomNodes(1));
    targets.add(new Target.Named(List.of(luck.at("server").pick(scene.servers()))));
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
    return luck.at("target").pick(targets);
  }

  /** Draws a region, zone or rack: a fixed one, or a random one of its kind at each injection. */
  private Target site(Luck luck) {
    Site site = luck.at("site").pick(scene.sites());
    if (luck.at("same").chance(0.3)) {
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
  public Target one(Luck luck) {
    Target any = reported ? new Target.Reporter() : new Target.RandomNodes(1);
    return luck.at("one")
        .pick(List.of(any, new Target.Leader(), new Target.Leader(), new Target.Follower()));
  }

  @Override
  public List<NodeId> some(Luck luck) {
    NodeId first = luck.at("first").pick(scene.servers());
    NodeId second = luck.at("second").pick(scene.servers());
    boolean two = luck.at("two").chance(0.3) && !first.equals(second);
    return two ? List.of(first, second) : List.of(first);
  }

  @Override
  public double size(double least, double most, Luck luck) {
    return ValueRangeSampler.rounded(luck.magnitude(least, most));
  }

  @Override
  public Duration time(double least, double most, Luck luck) {
    return usual.drawn(least, most, luck);
  }

  @Override
  public Distribution around(Duration median, Luck luck) {
    return DistributionGenerator.around(median, luck);
  }

  @Override
  public BurstLoss bursts(Luck luck) {
    return world.bursts(luck);
  }
}
