package dev.faultline.scenario.budget;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.Traits;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks ahead at the faults of a scenario: can they exceed the fault budget of the protocol? Drawn
 * targets count as the worst that can be drawn, and what waits for a fact as if it came at the
 * worst moment.
 */
public final class FaultOutlook {
  private final String protocol;
  private final Budgets budgets;
  private final FaultBudget budget;
  private final Function<List<NodeId>, Budgets> budgetsOf;
  private final List<NodeId> servers;
  private final List<NodeId> spares;
  private final List<Hold> holds;
  private final Onsets onsets;
  private final Membership membership;
  private final Drift drift;
  private final List<Reliance.Breach> breaches;
  private final List<String> warnings = new ArrayList<>();

  private FaultOutlook(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    this.protocol = protocol;
    this.budgetsOf = budgetsOf;
    this.servers = settings.nodes();
    this.spares = settings.spares();
    this.budgets = budgetsOf.apply(servers);
    this.budget = budgets.whole();
    this.drift = settings.clock().drift();
    this.holds = Hold.of(settings, budgets);
    this.onsets = new Onsets(settings, budgets);
    this.membership = new Membership(servers, holds);
    this.breaches = Reliance.breaches(settings, budgets, holds);
  }

  /**
   * What the faults can do beyond the budget, a sentence each.
   *
   * @param protocol its name, for the sentences
   * @param budgetsOf what the system tolerates with such members; it may be asked more than once
   * @return empty when the protocol tolerates everything
   */
  public static List<String> warnings(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    FaultOutlook outlook = new FaultOutlook(settings, protocol, budgetsOf);
    outlook.lookForLeaders();
    outlook.lookAtStops();
    outlook.lookAtPromises();
    return List.copyOf(outlook.warnings);
  }

  /**
   * The same without servers that stop: they halt the service, and excuse no broken promise.
   *
   * @see #warnings
   */
  public static List<String> excuses(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    FaultOutlook outlook = new FaultOutlook(settings, protocol, budgetsOf);
    outlook.lookAtPromises();
    return List.copyOf(outlook.warnings);
  }

  private void lookAtPromises() {
    lookAtWipes();
    if (budget.clocks() instanceof ClockAssumption.Rates(Drift most)) {
      lookAtClocks(most);
    }
    if (!budget.diskDamage()) {
      first(Effect.CorruptDisk.class::isInstance)
          .ifPresent(hold -> warn("damage what disks hold" + at(hold) + " does not tolerate that"));
    }
    breaches.forEach(breach -> warnings.add(breach.of(protocol)));
  }

  private void lookAtClocks(Drift most) {
    if (!budget.clocks().allows(drift)) {
      warnings.add("clocks drift by up to " + drift + "; " + protocol + relies(most));
    }
    first(effect ->
            effect instanceof Effect.ClockDrift changed && !budget.clocks().allows(changed.drift()))
        .ifPresent(hold -> warn("change the speed of clocks" + at(hold) + relies(most)));
  }

  private String relies(Drift most) {
    return " relies on a drift of at most " + most;
  }

  private void warn(String what) {
    warnings.add("the faults can " + what);
  }

  /** What can strike at any time does so from the beginning, which says nothing to people. */
  private String at(Hold hold) {
    String when = hold.from() == 0 ? "" : onsets.of(hold);
    return when + "; " + protocol;
  }

  private Optional<Hold> first(Predicate<Effect> wanted) {
    return holds.stream().filter(hold -> wanted.test(hold.effect())).findFirst();
  }

  private void lookForLeaders() {
    if (servers.stream().noneMatch(budgets::mayLead)) {
      first(effect -> effect.aim().orElse(null) instanceof Target.Leader)
          .ifPresent(hold ->
              warnings.add(
                  "the faults aim at a leader, which "
                      + protocol
                      + " does not have here; name a server, or one of "
                      + String.join(", ", budgets.groups().keySet())));
    }
  }

  // Servers that are down, paused or cut off at the same time.

  private void lookAtStops() {
    SequencedMap<String, Stop> worst = new LinkedHashMap<>();
    Overlap active = new Overlap();
    for (Hold begun : holds) {
      active.begin(begun);
      for (Stop stop : stops(begun, active)) {
        worst.merge(stop.of(), stop, (one, next) -> next.excess() > one.excess() ? next : one);
      }
    }
    for (Stop stop : worst.values()) {
      if (stop.excess() > 0) {
        String nodes = stop.stopped() + " of " + stop.members() + " " + stop.of();
        warn("stop " + nodes + at(stop.begun()) + " tolerates " + stop.tolerated());
      }
    }
  }

  /** How many members can be stopped when a fault begins, and how many may be. */
  private record Stop(String of, Hold begun, int stopped, int members, int tolerated) {
    int excess() {
      return stopped - tolerated;
    }
  }

  /** In all of the system, and in each of its groups. */
  private List<Stop> stops(Hold begun, Overlap active) {
    List<NodeId> members = membership.at(begun.from());
    Budgets tolerated = members.equals(servers) ? budgets : budgetsOf.apply(members);
    Reach reach = new Reach(members);
    active.counts().keySet().forEach(strike -> stopNamed(strike.effect(), reach));
    List<NodeId> out = reach.out();
    return tolerated.scopes(members, List.of()).stream()
        .map(scope -> {
          int stopped = Math.min(scope.size(), scope.among(out).size() + drawn(active, scope));
          return new Stop(scope.name(), begun, stopped, scope.size(), scope.budget().stopped());
        })
        .toList();
  }

  /** Stops the servers that an effect names. */
  private static void stopNamed(Effect effect, Reach reach) {
    if (effect instanceof Effect.Partition(Cut cut) && !isDrawn(effect)) {
      reach.cut(cut);
    } else if (Traits.of(effect).stops(effect)
        && effect.aim().orElseThrow() instanceof Target.Named(var nodes)) {
      reach.stop(nodes);
    }
  }

  /** How many servers are stopped that effects draw. */
  private static int drawn(Overlap active, Scope scope) {
    int drawn = 0;
    for (Map.Entry<Overlap.Strike, Integer> same : active.counts().entrySet()) {
      Effect effect = same.getKey().effect();
      drawn += isDrawn(effect) ? same.getValue() * drawn(effect, scope) : 0;
    }
    return drawn;
  }

  private static int drawn(Effect effect, Scope scope) {
    Target target = effect.aim().orElseThrow();
    if (effect instanceof Effect.Partition(Cut cut)) {
      return switch (cut) {
        case Cut.Split split -> Math.min(scope.drawn(target), scope.all() - scope.count(target));
        // The node that is the bridge hears all the others.
        case Cut.Bridge bridge -> 0;
        default -> scope.drawn(target);
      };
    }
    return Traits.of(effect).stops(effect) ? scope.drawn(target) : 0;
  }

  private static boolean isDrawn(Effect effect) {
    return effect.aim().filter(target -> !(target instanceof Target.Named)).isPresent();
  }

  private void lookAtWipes() {
    for (Scope scope : budgets.scopes(servers, spares)) {
      int wiped = Toll.wiped(holds, scope);
      if (wiped > scope.budget().wiped()) {
        String disks =
            wiped
                + " of "
                + scope.size()
                + " disks"
                + (scope.isWhole() ? "" : " of " + scope.name());
        warn("wipe " + disks + "; " + protocol + " tolerates " + scope.budget().wiped());
      }
    }
  }
}
