package dev.faultline.scenario.fault;

import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** The YAML keys of the admin commands that have more than a target. */
final class AdminCommandKeys {
  private AdminCommandKeys() {}

  record Added(
      @About("The servers to add.") Target target,
      @About("Do they stay learners, without a vote?") boolean learner) {
    static Added of(Effect effect) {
      if (effect instanceof Effect.Order(Ask.Add(boolean learner), Target target)) {
        return new Added(target, learner);
      }
      throw new IllegalArgumentException("no order to add: " + effect);
    }

    Effect.Order effect() {
      return new Effect.Order(new Ask.Add(learner), target);
    }
  }

  record Replaced(
      @About("The member to replace.") Target target,
      @About("Its replacement; a random spare when left out.") Optional<NodeId> by) {
    static Replaced of(Effect effect) {
      if (effect instanceof Effect.Order(Ask.Replace(Optional<NodeId> by), Target target)) {
        return new Replaced(target, by);
      }
      throw new IllegalArgumentException("no order to replace: " + effect);
    }

    Effect.Order effect() {
      return new Effect.Order(new Ask.Replace(by), target);
    }
  }
}
