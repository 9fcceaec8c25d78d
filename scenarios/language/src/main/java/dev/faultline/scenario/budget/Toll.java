package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.TreeSet;

/** How many servers of a scope faults can hit together; drawn targets count as other ones each. */
final class Toll {
  private final Scope scope;
  private final TreeSet<NodeId> named = new TreeSet<>();
  private int drawn;

  /** Nobody yet. */
  Toll(Scope scope) {
    this.scope = scope;
  }

  /**
   * The most disks that are lost at a time: each counts until an order names its server.
   *
   * @param holds by their beginning
   */
  static int wiped(List<Hold> holds, Scope scope) {
    Overlap lost = new Overlap();
    int most = 0;
    for (Hold hold : holds) {
      if (hold.isWipe()) {
        lost.begin(hold);
        most = Math.max(most, of(lost, scope));
      }
    }
    return most;
  }

  private static int of(Overlap lost, Scope scope) {
    Toll toll = new Toll(scope);
    lost.counts()
        .forEach((strike, times) ->
            toll.add(strike.effect().aim().orElseThrow(), strike.repeats(), times));
    return toll.total();
  }

  /** One more fault, which has an aim. */
  void add(Hold hold) {
    add(hold.effect(), hold.repeats());
  }

  /**
   * One more fault, which has an aim.
   *
   * @param repeats can it strike again and again?
   */
  void add(Effect effect, boolean repeats) {
    add(effect.aim().orElseThrow(), repeats, 1);
  }

  private void add(Target target, boolean repeats, int times) {
    if (target instanceof Target.Named(List<NodeId> nodes)) {
      named.addAll(scope.among(nodes));
    } else {
      int each = repeats ? scope.everDrawn(target) : scope.drawn(target);
      drawn = (int) Math.min(scope.size(), drawn + (long) times * each);
    }
  }

  int total() {
    return Math.min(scope.size(), named.size() + drawn);
  }
}
