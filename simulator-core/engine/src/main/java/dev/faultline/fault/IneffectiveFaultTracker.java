package dev.faultline.fault;

import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Tracks the faults of a scenario, to report after the run which of them had no effect. */
final class IneffectiveFaultTracker {
  /** The scenario's faults by id; those of one rule share an entry, even in a replay. */
  private final Map<String, Item> items = new LinkedHashMap<>();

  /** A fault or a rule; {@code why} is called only if it never began, and gives the reason. */
  private record Item(Effect effect, Supplier<String> why) {}

  /** A fault that was injected or skipped; {@code why} is empty if it had an effect. */
  record Occurrence(String id, String why) {}

  void at(FaultAction action, long nanos) {
    add(action, () -> "the fault phase ends before " + Durations.format(nanos));
  }

  void onFact(FaultAction action, Anchor.OnFact anchor, TriggerRegistry.Subscription subscription) {
    String fact = anchor.fact() + anchor.node().map(node -> " of " + node).orElse("");
    add(action, () -> why(fact, anchor.nth(), subscription.seen()));
  }

  void onDisk(FaultAction action, Anchor.OnDisk anchor, TriggerRegistry.Subscription subscription) {
    String sync = "a sync" + anchor.node().map(node -> " of " + node).orElse("");
    add(action, () -> why(sync, anchor.nth(), subscription.seen()));
  }

  void rule(FaultRule rule) {
    String site =
        rule.schedule() instanceof FaultRule.Each each
            ? CallTrigger.of(each.trigger()).map(call -> " at " + call.name()).orElse("")
            : "";
    items.put(rule.id(), new Item(rule.effect(), () -> "its trigger never fired" + site));
  }

  private void add(FaultAction action, Supplier<String> why) {
    items.putIfAbsent(FaultRule.idOf(action.id()), new Item(action.effect(), why));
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

  /** Returns no reason if either occurrence has none: a rule that had one effect is not idle. */
  private static String mergeReasons(String one, String other) {
    return one.isEmpty() ? one : other;
  }
}
