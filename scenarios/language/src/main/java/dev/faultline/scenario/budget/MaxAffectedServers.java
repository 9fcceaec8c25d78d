package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.TreeSet;

/**
 * Computes the maximum number of servers in a {@link FaultBudgetScope} that faults can affect. It
 * assumes the worst case, in which random targets always select different servers.
 */
final class MaxAffectedServers {
  private final FaultBudgetScope scope;
  private final TreeSet<NodeId> named = new TreeSet<>();
  private int drawn;

  MaxAffectedServers(FaultBudgetScope scope) {
    this.scope = scope;
  }

  /**
   * Returns the maximum number of servers whose disks are wiped at the same time. A wiped server
   * counts until an admin command adds, replaces or removes it.
   *
   * @param windows the fault windows, sorted by start time
   */
  static int wiped(List<FaultWindow> windows, FaultBudgetScope scope) {
    ActiveFaults lost = new ActiveFaults();
    int most = 0;
    for (FaultWindow window : windows) {
      if (window.isWipe()) {
        lost.begin(window);
        most = Math.max(most, of(lost, scope));
      }
    }
    return most;
  }

  private static int of(ActiveFaults lost, FaultBudgetScope scope) {
    MaxAffectedServers affected = new MaxAffectedServers(scope);
    lost.counts()
        .forEach((injection, times) ->
            affected.add(injection.effect().aim().orElseThrow(), injection.repeats(), times));
    return affected.total();
  }

  /** Adds the servers that a fault with a target can affect, once or by repeated injection. */
  void add(Effect effect, boolean repeats) {
    add(effect.aim().orElseThrow(), repeats, 1);
  }

  private void add(Target target, boolean repeats, int times) {
    if (target instanceof Target.Named(List<NodeId> nodes)) {
      named.addAll(scope.among(nodes));
    } else {
      int each = repeats ? scope.maxOverAllDraws(target) : scope.drawn(target);
      drawn = (int) Math.min(scope.size(), drawn + (long) times * each);
    }
  }

  int total() {
    return Math.min(scope.size(), named.size() + drawn);
  }
}
