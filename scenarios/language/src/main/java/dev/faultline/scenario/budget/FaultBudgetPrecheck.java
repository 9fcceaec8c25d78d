package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnds;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.ReplicaSet;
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
import java.util.function.ToIntFunction;

/**
 * Precheck that the faults of a scenario stay within the protocol's fault budget. It assumes the
 * worst case for random targets, and the worst time for triggered faults.
 */
public final class FaultBudgetPrecheck {
  private final String protocol;
  private final Budgets budgets;
  private final FaultBudget budget;
  private final Function<List<NodeId>, Budgets> budgetsOf;
  private final List<ReplicaSet> replicaSets;
  private final List<NodeId> servers;
  private final List<NodeId> spares;
  private final List<FaultWindow> windows;
  private final MembershipPredictor membership;
  private final Drift drift;
  private final List<TimingAssumptionCheck.BrokenAssumption> brokenAssumptions;
  private final List<Diagnostic> found = new ArrayList<>();

  private FaultBudgetPrecheck(
      RunSettings settings,
      String protocol,
      Function<List<NodeId>, Budgets> budgetsOf,
      List<ReplicaSet> replicaSets) {
    this.protocol = protocol;
    this.replicaSets = replicaSets;
    this.budgetsOf = budgetsOf;
    this.servers = settings.nodes();
    this.spares = settings.spares();
    this.budgets = budgetsOf.apply(servers);
    this.budget = budgets.whole();
    this.drift = settings.clock().drift();
    this.windows = FaultWindow.of(settings, budgets);
    this.membership = new MembershipPredictor(servers, windows);
    this.brokenAssumptions = TimingAssumptionCheck.brokenAssumptions(settings, budgets, windows);
  }

  /**
   * Returns a warning for each way in which the faults can exceed the budget.
   *
   * @param protocol its name, for the messages
   * @param budgetsOf returns the budgets for a membership; may be called more than once
   * @return empty when the protocol tolerates all faults
   */
  public static List<String> warnings(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    return of(settings, protocol, budgetsOf, List.of()).stream().map(Diagnostic::text).toList();
  }

  /** Returns the diagnostics, except those about stopped servers that all replica sets tolerate. */
  public static List<Diagnostic> of(
      RunSettings settings,
      String protocol,
      Function<List<NodeId>, Budgets> budgetsOf,
      List<ReplicaSet> replicaSets) {
    FaultBudgetPrecheck precheck =
        new FaultBudgetPrecheck(settings, protocol, budgetsOf, replicaSets);
    precheck.checkLeaderTargets();
    precheck.checkStoppedServers();
    precheck.checkSafetyAssumptions();
    return List.copyOf(precheck.found);
  }

  /**
   * Returns those {@link #warnings} that can explain a safety violation. Stopped servers cannot,
   * because they only halt the service.
   */
  public static List<String> excuses(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    return ofSafety(settings, protocol, budgetsOf).stream().map(Diagnostic::text).toList();
  }

  /** Returns the diagnostics of the {@link #excuses}. */
  public static List<Diagnostic> ofSafety(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    FaultBudgetPrecheck precheck =
        new FaultBudgetPrecheck(settings, protocol, budgetsOf, List.of());
    precheck.checkSafetyAssumptions();
    return List.copyOf(precheck.found);
  }

  private void checkSafetyAssumptions() {
    checkWipes();
    if (budget.clocks() instanceof ClockAssumption.Rates(Drift most)) {
      checkClocks(most);
    }
    if (!budget.diskDamage()) {
      first(Effect.CorruptDisk.class::isInstance)
          .ifPresent(
              window -> warn("corrupt data on disks" + at(window) + " does not tolerate that"));
    } else {
      for (FaultBudgetScope scope : FaultBudgetScope.of(budgets, servers, spares)) {
        first(effect -> !scope.budget().diskDamage() && scope.mayCorrupt(effect))
            .ifPresent(window ->
                warn(
                    "damage the disks of "
                        + scope.name()
                        + at(window)
                        + " does not tolerate that"));
      }
    }
    brokenAssumptions.forEach(
        broken -> found.add(CommonDiagnostics.BROKEN_ASSUMPTION.of(broken.warning(protocol))));
  }

  private void checkClocks(Drift most) {
    if (!budget.clocks().allows(drift)) {
      found.add(
          CommonDiagnostics.BROKEN_ASSUMPTION.of(
              "clocks drift by up to " + drift + "; " + protocol + relies(most)));
    }
    first(effect ->
            effect instanceof Effect.ClockDrift changed && !budget.clocks().allows(changed.drift()))
        .ifPresent(window -> warn("change the rate of clocks" + at(window) + relies(most)));
  }

  private String relies(Drift most) {
    return " relies on a drift of at most " + most;
  }

  private void warn(String what) {
    found.add(CommonDiagnostics.BROKEN_ASSUMPTION.of("the faults can " + what));
  }

  /**
   * Returns text such as {@code " at 3 s; raft"} for a warning. Time zero is omitted, because it
   * only means that the fault can be injected at any time.
   */
  private String at(FaultWindow window) {
    String when = window.from() == 0 ? "" : FaultStartFormatter.of(window);
    return when + "; " + protocol;
  }

  private Optional<FaultWindow> first(Predicate<Effect> wanted) {
    return windows.stream().filter(window -> wanted.test(window.effect())).findFirst();
  }

  private void checkLeaderTargets() {
    if (servers.stream().noneMatch(budgets::mayLead)) {
      first(effect -> LinkEnds.uses(effect, new Target.Leader()))
          .ifPresent(window ->
              found.add(
                  CommonDiagnostics.NO_LEADER.of(
                      "the faults target a leader, which "
                          + protocol
                          + " does not have here; name a server, or one of "
                          + String.join(", ", budgets.groups().keySet()))));
    }
  }

  // Warns if too many servers can be down, paused or partitioned at the same time.

  private void checkStoppedServers() {
    SequencedMap<String, StoppedCount> worst = new LinkedHashMap<>();
    ActiveFaults active = new ActiveFaults();
    for (FaultWindow begun : windows) {
      active.begin(begun);
      for (StoppedCount stop : stops(begun, active)) {
        worst.merge(stop.of(), stop, (one, next) -> next.excess() > one.excess() ? next : one);
      }
    }
    List<StoppedCount> reported = new ArrayList<>();
    for (StoppedCount stop : worst.values()) {
      if (stop.excess() > 0
          && worst.values().stream().noneMatch(stop::isExplainedBy)
          && reported.stream().noneMatch(stop::repeats)) {
        reported.add(stop);
        String nodes = stop.stopped() + " of " + stop.servers().size() + " " + stop.noun();
        found.add(
            CommonDiagnostics.BEYOND_BUDGET
                .of(
                    "the faults can stop "
                        + nodes
                        + at(stop.begun())
                        + (stop.tolerated() == 0
                            ? " may not tolerate that"
                            : " tolerates " + stop.tolerated()))
                .withSubject(stop.of()));
      }
    }
  }

  /** The number of members that can be stopped when a fault begins, and the number tolerated. */
  private record StoppedCount(
      String of, List<NodeId> servers, FaultWindow begun, int stopped, int tolerated) {
    int excess() {
      return stopped - tolerated;
    }

    /** A group is named by its members, as in "coordinators", or has a name of its own. */
    String noun() {
      return of.endsWith("s") ? of : "nodes of " + of;
    }

    /** Returns whether another count differs only in its name for the same servers. */
    boolean repeats(StoppedCount other) {
      return equals(
          new StoppedCount(of, other.servers, other.begun, other.stopped, other.tolerated));
    }

    /**
     * Returns whether this counts all nodes, and a group has the same count and no larger budget.
     */
    boolean isExplainedBy(StoppedCount group) {
      return of.equals(FaultBudgetScope.WHOLE)
          && !group.of.equals(of)
          && group.begun.equals(begun)
          && group.stopped == stopped
          && group.tolerated <= tolerated;
    }
  }

  /** Counts the stopped servers in the whole system and in each of its groups. */
  private List<StoppedCount> stops(FaultWindow begun, ActiveFaults active) {
    List<NodeId> members = membership.at(begun.from());
    Budgets tolerated = members.equals(servers) ? budgets : budgetsOf.apply(members);
    ServerConnectivityTracker connectivity = new ServerConnectivityTracker(members);
    active.counts().keySet().forEach(injection -> stopNamed(injection.effect(), connectivity));
    List<NodeId> unavailable = connectivity.unavailable();
    ToIntFunction<FaultBudgetScope> stopped =
        scope -> Math.min(scope.size(), scope.among(unavailable).size() + drawn(active, scope));
    return FaultBudgetScope.of(tolerated, members, List.of()).stream()
        .filter(scope -> !survivesByPlacement(scope, tolerated, stopped))
        .map(scope ->
            new StoppedCount(
                scope.name(),
                scope.servers(),
                begun,
                stopped.applyAsInt(scope),
                scope.budget().stopped()))
        .toList();
  }

  /** Returns whether each replica set tolerates its share of the servers stopped in a scope. */
  private boolean survivesByPlacement(
      FaultBudgetScope scope, Budgets budgets, ToIntFunction<FaultBudgetScope> stopped) {
    return !replicaSets.isEmpty()
        && replicaSets.stream()
            .allMatch(set -> stopped.applyAsInt(scope.narrowedTo(set, budgets)) <= set.tolerated());
  }

  /** Stops or disconnects the servers that an effect targets by name. */
  private static void stopNamed(Effect effect, ServerConnectivityTracker connectivity) {
    if (effect instanceof Effect.Partition(Cut cut) && !hasRandomTarget(effect)) {
      connectivity.cut(cut);
    } else if (FaultDescriptors.of(effect).stops(effect)
        && effect.aim().orElseThrow() instanceof Target.Named(var nodes)) {
      connectivity.stop(nodes);
    }
  }

  /** Counts the servers that effects with random targets can stop. */
  private static int drawn(ActiveFaults active, FaultBudgetScope scope) {
    int drawn = 0;
    for (Map.Entry<ActiveFaults.Injection, Integer> same : active.counts().entrySet()) {
      Effect effect = same.getKey().effect();
      drawn += hasRandomTarget(effect) ? same.getValue() * drawn(effect, scope) : 0;
    }
    return drawn;
  }

  private static int drawn(Effect effect, FaultBudgetScope scope) {
    Target target = effect.aim().orElseThrow();
    if (effect instanceof Effect.Partition(Cut cut)) {
      return switch (cut) {
        case Cut.Split split -> Math.min(scope.drawn(target), scope.all() - scope.count(target));
        // The bridge node stays connected to all the others.
        case Cut.Bridge bridge -> 0;
        default -> scope.drawn(target);
      };
    }
    return FaultDescriptors.of(effect).stops(effect) ? scope.drawn(target) : 0;
  }

  private static boolean hasRandomTarget(Effect effect) {
    return effect.aim().filter(target -> !(target instanceof Target.Named)).isPresent();
  }

  private void checkWipes() {
    List<FaultBudgetScope> scopes = FaultBudgetScope.of(budgets, servers, spares);
    int total = MaxAffectedServers.wiped(windows, scopes.getFirst());
    for (FaultBudgetScope scope : scopes) {
      int wiped = MaxAffectedServers.wiped(windows, scope);
      boolean repeatsWhole =
          !scope.isWhole() && wiped == total && scope.budget().wiped() == budget.wiped();
      if (wiped > scope.budget().wiped() && !repeatsWhole) {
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
