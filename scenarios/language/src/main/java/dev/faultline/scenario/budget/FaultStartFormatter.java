package dev.faultline.scenario.budget;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.StartCondition;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Describes when a fault begins, for warnings. A triggered fault is described by its trigger,
 * because its {@link FaultWindow} starts at the earliest possible time, not the actual one.
 */
final class FaultStartFormatter {
  private static final List<String> ORDINALS =
      List.of("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth");

  private FaultStartFormatter() {}

  /** Returns a message suffix: {@code " at 3 s"}, {@code ", 50 ms after the third Locked"}. */
  static String of(FaultWindow window) {
    String time = " at " + Durations.words(Duration.ofNanos(window.from()));
    return switch (window.fault().start()) {
      case PlannedFault.Once(StartCondition.At at)
          when window.fault().rollingRestart().isPresent() ->
          " during the rolling restart that begins" + time;
      case PlannedFault.Once(StartCondition.OnEvent call) when CallTrigger.of(call).isPresent() ->
          at(CallTrigger.of(call), call.node());
      case PlannedFault.Once(StartCondition.OnEvent fact) ->
          after(fact.offset()) + nth(fact.nth()) + fact.event().name() + on(fact.node());
      case PlannedFault.Once(StartCondition.OnDisk disk) ->
          around(disk.point()) + nth(disk.nth()) + "sync" + on(disk.node());
      case PlannedFault.Repeated(FaultRule.Each each) -> of(each);
      case PlannedFault.Repeated(FaultRule.AtRandom random) -> from(random);
      default -> time;
    };
  }

  private static String of(FaultRule.Each each) {
    String rest = on(each.trigger().node()) + from(each);
    return switch (each.trigger()) {
      case FaultRule.EventOccurred call when CallTrigger.of(call).isPresent() ->
          at(CallTrigger.of(call), call.node());
      case FaultRule.EventOccurred fact ->
          after(fact.after().min()) + "any " + fact.event().name() + rest;
      case FaultRule.DiskReached disk -> around(disk.point()) + "any sync" + rest;
    };
  }

  private static String from(FaultRule.Schedule schedule) {
    return schedule.from().isZero() ? "" : " from " + Durations.words(schedule.from()) + " on";
  }

  private static String at(Optional<CallTrigger> call, Optional<NodeId> node) {
    return " " + call.orElseThrow().site().briefly() + on(node);
  }

  private static String after(Duration delay) {
    return delay.isZero() ? " after " : ", " + Durations.words(delay) + " after ";
  }

  private static String around(StartCondition.DiskPoint point) {
    return switch (point) {
      case BEFORE_SYNC -> " during ";
      case AFTER_SYNC -> " after ";
    };
  }

  private static String on(Optional<NodeId> node) {
    return node.map(id -> " of " + id.name()).orElse("");
  }

  private static String nth(int n) {
    if (n <= ORDINALS.size()) {
      return "the " + ORDINALS.get(n - 1) + " ";
    }
    String suffix =
        switch (n % 100 / 10 == 1 ? 0 : n % 10) {
          case 1 -> "st";
          case 2 -> "nd";
          case 3 -> "rd";
          default -> "th";
        };
    return "the " + n + suffix + " ";
  }
}
