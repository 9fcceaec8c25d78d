package dev.faultline.simulation.precheck;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;

/**
 * Tells before a run whether its faults can hit a group of nodes, for warnings that depend on it.
 */
public final class FaultTargetMatcher {
  private final RunSettings run;
  private final String group;
  private final List<NodeId> nodes;

  private FaultTargetMatcher(RunSettings run, String group, List<NodeId> nodes) {
    this.run = run;
    this.group = group;
    this.nodes = nodes;
  }

  public static FaultTargetMatcher of(RunSettings run, Tier tier) {
    return new FaultTargetMatcher(run, tier.name(), tier.among(run.nodes()));
  }

  public static FaultTargetMatcher ofClients(RunSettings run) {
    return new FaultTargetMatcher(run, Target.Group.CLIENTS, run.clients());
  }

  /** Returns whether the effect names one of the nodes, in its target or elsewhere. */
  public boolean isNamedBy(Effect effect) {
    return overlaps(effect.named()) || effect.aim().filter(this::isNamedBy).isPresent();
  }

  /** Returns whether the target names one of the nodes, their group, or a site that has one. */
  public boolean isNamedBy(Target target) {
    return switch (target) {
      case Target.Named named -> overlaps(named.nodes());
      case Target.RandomSets sets -> overlaps(sets.nodes());
      case Target.Group all -> isIn(all.name());
      case Target.RandomOf some -> isIn(some.group());
      default -> false;
    };
  }

  /** Returns whether the target names the nodes, or selects servers by their role in the run. */
  public boolean mayBeHitBy(Target target) {
    return switch (target) {
      case Target.Named named -> isNamedBy(target);
      case Target.RandomSets sets -> isNamedBy(target);
      case Target.Group all -> isNamedBy(target);
      case Target.RandomOf some -> isNamedBy(target);
      default -> !group.equals(Target.Group.CLIENTS);
    };
  }

  private boolean isIn(String name) {
    return name.equals(group)
        || run.placement().sites().stream()
            .anyMatch(site -> site.name().equals(name) && overlaps(site.servers()));
  }

  private boolean overlaps(List<NodeId> others) {
    return !Collections.disjoint(others, nodes);
  }
}
