package dev.faultline.scenario.budget;

import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which servers are members when. An order counts as carried out as soon as it is given. One whose
 * servers are drawn counts as if it left the members as they were: nobody knows who they will be.
 */
final class Membership {
  private final List<NodeId> initial;
  private final List<Hold> orders;

  /**
   * @param initial members from the start
   * @param holds by their beginning
   */
  Membership(List<NodeId> initial, List<Hold> holds) {
    this.initial = initial;
    this.orders = holds.stream().filter(hold -> hold.effect() instanceof Effect.Order).toList();
  }

  /** Who has a vote at a time in nanoseconds, in order. */
  List<NodeId> at(long time) {
    Set<NodeId> members = new TreeSet<>(initial);
    for (Hold order : orders) {
      if (order.from() <= time
          && order.effect() instanceof Effect.Order(Ask ask, Target.Named(List<NodeId> servers))) {
        ask.carryOut(servers, members);
      }
    }
    return List.copyOf(members);
  }
}
