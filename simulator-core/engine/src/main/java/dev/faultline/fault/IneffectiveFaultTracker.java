package dev.faultline.fault;

import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tracks the faults of a scenario, to report after the run which of them had no effect. */
final class IneffectiveFaultTracker {
  private static final String CHANGE_TRIGGER =
      "change its trigger, or add the load or fault that causes it";

  /** The scenario's faults by id; those of one rule share an entry, even in a replay. */
  private final Map<String, Item> items = new LinkedHashMap<>();

  /**
   * A fault or a rule.
   *
   * @param why is called only if it never began, and gives the reason
   * @param remedy what to change in that case
   * @param isRandom whether a random draw decides if it begins
   */
  private record Item(Effect effect, Supplier<String> why, String remedy, boolean isRandom) {}

  /**
   * An occurrence that did not take place.
   *
   * @param why the reason, and what to change
   * @param hadTarget whether its target was resolved to nodes
   */
  record Miss(String id, String why, boolean hadTarget) {}

  /** A fault that was injected or skipped; {@code why} is empty if it had an effect. */
  record Occurrence(String id, String why) {}

  void at(FaultAction action, long nanos) {
    add(action, () -> "the fault phase ends before " + Durations.format(nanos), "raise 'duration'");
  }

  void onFact(
      FaultAction action,
      StartCondition.OnEvent anchor,
      TriggerRegistry.Subscription subscription) {
    String fact = anchor.event().name() + anchor.node().map(node -> " of " + node).orElse("");
    add(action, () -> why(fact, anchor.nth(), subscription.seen()), CHANGE_TRIGGER);
  }

  void onDisk(
      FaultAction action, StartCondition.OnDisk anchor, TriggerRegistry.Subscription subscription) {
    String sync = "a sync" + anchor.node().map(node -> " of " + node).orElse("");
    add(action, () -> why(sync, anchor.nth(), subscription.seen()), CHANGE_TRIGGER);
  }

  void rule(FaultRule rule) {
    String site =
        rule.schedule() instanceof FaultRule.Each each
            ? CallTrigger.of(each.trigger()).map(call -> " at " + call.name()).orElse("")
            : "";
    boolean isRandom =
        switch (rule.schedule()) {
          case FaultRule.Every every -> false;
          case FaultRule.AtRandom random -> true;
          case FaultRule.Each each -> each.chance().value() > 0 && each.chance().value() < 1;
        };
    items.put(
        rule.id(),
        new Item(rule.effect(), () -> "its trigger never fired" + site, CHANGE_TRIGGER, isRandom));
  }

  private void add(FaultAction action, Supplier<String> why, String remedy) {
    items.putIfAbsent(FaultRule.idOf(action.id()), new Item(action.effect(), why, remedy, false));
  }

  private static String why(String what, int nth, int seen) {
    if (seen >= nth) {
      return what + " came too late";
    }
    return seen == 0 ? what + " never came" : what + " came " + times(seen) + ", not " + times(nth);
  }

  private static String times(int count) {
    return switch (count) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> count + " times";
    };
  }

  /** Returns every fault, for a reason that has kept all from beginning. */
  List<IdleFault> all(String why) {
    return items.entrySet().stream()
        .map(item -> new IdleFault(item.getKey(), FaultLabels.label(item.getValue().effect()), why))
        .toList();
  }

  /** Returns the faults that had no effect, in scenario order. */
  List<IdleFault> idle(List<Occurrence> occurrences) {
    Map<String, String> reasons = new HashMap<>();
    for (Occurrence each : occurrences) {
      reasons.merge(FaultRule.idOf(each.id()), each.why(), IneffectiveFaultTracker::mergeReasons);
    }
    List<IdleFault> idle = new ArrayList<>();
    items.forEach((id, item) -> {
      String why = reasons.containsKey(id) ? reasons.get(id) : item.why().get();
      if (!why.isEmpty()) {
        idle.add(new IdleFault(id, FaultLabels.label(item.effect()), why));
      }
    });
    return idle;
  }

  /**
   * Explains a run whose occurrences all missed. Returns empty if it has no faults, or if other
   * random draws might have let one take place.
   *
   * @param hadLeader whether the target {@code leader} ever stood for a node
   */
  Optional<UntestedFaults> untested(List<Miss> misses, boolean hadLeader) {
    Map<String, Miss> first = new HashMap<>();
    misses.forEach(miss -> first.putIfAbsent(FaultRule.idOf(miss.id()), miss));
    List<IdleFault> untested = new ArrayList<>();
    for (Map.Entry<String, Item> entry : items.entrySet()) {
      Item item = entry.getValue();
      Miss miss = first.get(entry.getKey());
      String why;
      if (!hadLeader && LinkEnds.uses(item.effect(), new Target.Leader())) {
        why = "the system never had a leader; name a server as the target";
      } else if (item.isRandom()
          || (miss != null && miss.hadTarget() && hasRandomTarget(item.effect()))) {
        return Optional.empty();
      } else {
        why = miss == null ? item.why().get() + "; " + item.remedy() : miss.why();
      }
      untested.add(new IdleFault(entry.getKey(), FaultLabels.label(item.effect()), why));
    }
    return untested.isEmpty() ? Optional.empty() : Optional.of(new UntestedFaults(untested));
  }

  private static boolean hasRandomTarget(Effect effect) {
    return Stream.concat(effect.aim().stream(), LinkEnds.targets(effect).stream())
        .anyMatch(target ->
            switch (target) {
              case Target.Named named -> false;
              case Target.Leader leader -> false;
              case Target.Reporter reporter -> false;
              case Target.All all -> false;
              case Target.Group group -> false;
              default -> true;
            });
  }

  /** Returns no reason if either occurrence has none: a rule that had one effect is not idle. */
  private static String mergeReasons(String one, String other) {
    return one.isEmpty() ? one : other;
  }
}
