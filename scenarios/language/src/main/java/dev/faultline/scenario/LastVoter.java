package dev.faultline.scenario;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Looks ahead for an order that no system can carry out, because it leaves no server with a vote.
 * Only what is certain before a run counts: orders at fixed times to servers that are named, or to
 * all.
 */
public final class LastVoter {
  private LastVoter() {}

  /** An order that is given at a fixed time. */
  private record Certain(Fault fault, Duration time, Ask ask, Target target) {}

  /**
   * The first order that leaves nobody with a vote once all before it are carried out. There is
   * none where votes may go to servers that are not known yet.
   *
   * @param members from the start
   */
  public static Optional<Fault> removal(List<NodeId> members, List<Fault> faults) {
    List<Certain> orders = new ArrayList<>();
    for (Fault fault : faults) {
      Optional<Certain> order = certain(fault);
      if (order.isEmpty() && givesVotes(fault.effect())) {
        return Optional.empty();
      }
      order.ifPresent(orders::add);
    }
    orders.sort(Comparator.comparing(Certain::time));
    Set<NodeId> voters = new TreeSet<>(members);
    return orders.stream()
        .filter(order -> leavesNobody(order, voters))
        .findFirst()
        .map(Certain::fault);
  }

  private static Optional<Certain> certain(Fault fault) {
    return fault instanceof Fault.Once(FaultAction action)
            && action.anchor() instanceof Anchor.At(Duration time)
            && action.effect() instanceof Effect.Order(Ask ask, Target target)
            && (target instanceof Target.Named || target instanceof Target.All)
            && !ask.equals(new Ask.Replace(Optional.empty()))
        ? Optional.of(new Certain(fault, time, ask, target))
        : Optional.empty();
  }

  private static boolean givesVotes(Effect effect) {
    return effect instanceof Effect.Order order
        && switch (order.ask()) {
          case Ask.Add(boolean learner) -> !learner;
          case Ask.Replace replace -> true;
          case Ask.Members members -> true;
          case Ask.Remove remove -> false;
          case Ask.Transfer transfer -> false;
        };
  }

  /** Changes who has a vote as the order asks. */
  private static boolean leavesNobody(Certain order, Set<NodeId> voters) {
    List<NodeId> servers =
        order.target() instanceof Target.Named(List<NodeId> named) ? named : List.copyOf(voters);
    order.ask().carryOut(servers, voters);
    return voters.isEmpty();
  }
}
