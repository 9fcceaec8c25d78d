package dev.faultline.protocols.coordination.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.SameRule;
import java.util.List;

/**
 * The rules of the service and its recipes, each for one run and under the name of a system. A run
 * that uses nothing of what a rule is about is judged by the others.
 */
public final class CoordinationInvariants {
  private CoordinationInvariants() {}

  /** Of sessions and watches. */
  public static List<Invariant> ofService(String system) {
    return List.of(
        idle(new WatchesInOrder(system)),
        idle(new WatchesNeverLost(system)),
        idle(new EphemeralsVanish(system)),
        idle(new DeadSessionsEnd(system)));
  }

  /** Of those who stand in line. */
  public static Invariant ofContenders(String system) {
    return idle(new GrantedInTurn(system));
  }

  /** Of leaders that go by their clocks, and of barriers. */
  public static List<Invariant> ofRecipes(String system) {
    return List.of(
        ofContenders(system), idle(new OneHolder(system)), idle(new BarrierHolds(system)));
  }

  private static Invariant idle(Invariant rule) {
    return new SameRule(rule, true);
  }
}
