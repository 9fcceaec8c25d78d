package dev.faultline.scenario.fault;

import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** The keys under each order, as scenarios write them, where there is more than a target. */
final class OrderKeys {
  private OrderKeys() {}

  /** Under {@code add}. */
  record Added(
      @About("Whom it is about.") Target target,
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

  /** Under {@code replace}. */
  record Replaced(
      @About("Whose place is taken.") Target target,
      @About("Who takes it; a spare that is drawn when left out.") Optional<NodeId> by) {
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
