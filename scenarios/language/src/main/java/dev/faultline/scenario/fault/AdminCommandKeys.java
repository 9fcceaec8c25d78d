package dev.faultline.scenario.fault;

import dev.faultline.fault.AdminRequest;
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
      @About("Whether the added servers stay non-voting learners.") boolean learner) {
    static Added of(Effect.Order command) {
      return new Added(command.target(), ((AdminRequest.Add) command.ask()).learner());
    }

    Effect.Order effect() {
      return new Effect.Order(new AdminRequest.Add(learner), target);
    }
  }

  record Replaced(
      @About("The member to replace.") Target target,
      @About("The replacement server; a random spare if omitted.") Optional<NodeId> by) {
    static Replaced of(Effect.Order command) {
      return new Replaced(command.target(), ((AdminRequest.Replace) command.ask()).by());
    }

    Effect.Order effect() {
      return new Effect.Order(new AdminRequest.Replace(by), target);
    }
  }
}
