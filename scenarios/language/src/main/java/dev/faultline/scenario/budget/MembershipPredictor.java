package dev.faultline.scenario.budget;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Predicts the membership over time. An admin command is assumed to take effect at once; one with a
 * random target is ignored, because its servers are not known before the run.
 */
final class MembershipPredictor {
  private final List<NodeId> initial;
  private final List<FaultWindow> commands;

  /** The windows must be sorted by start time. */
  MembershipPredictor(List<NodeId> initial, List<FaultWindow> windows) {
    this.initial = initial;
    this.commands =
        windows.stream().filter(window -> window.effect() instanceof Effect.Order).toList();
  }

  /** Returns the sorted voters at a time in nanoseconds. */
  List<NodeId> at(long time) {
    Set<NodeId> members = new TreeSet<>(initial);
    for (FaultWindow command : commands) {
      if (command.from() <= time
          && command.effect()
              instanceof Effect.Order(AdminRequest ask, Target.Named(List<NodeId> servers))) {
        ask.carryOut(servers, members);
      }
    }
    return List.copyOf(members);
  }
}
