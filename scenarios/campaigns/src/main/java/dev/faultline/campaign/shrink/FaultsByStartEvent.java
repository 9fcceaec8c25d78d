package dev.faultline.campaign.shrink;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the faults of a run, indexed by the event that starts each one. */
final class FaultsByStartEvent {
  private final Map<String, FaultAction> actions = new HashMap<>();
  private final Map<Long, FaultSpan> spans = new HashMap<>();
  private final long faultPhaseEnd;

  FaultsByStartEvent(ScenarioWithResult sample, List<Handled> events) {
    faultPhaseEnd = sample.scenario().duration().toNanos();
    ScenarioEditor.actions(sample.scenario()).forEach(action -> actions.put(action.id(), action));
    List<FaultSpan> left = new ArrayList<>(sample.result().faults());
    left.removeIf(span -> !span.skipped().isEmpty());
    for (Handled event : events) {
      if (event.kind() == EventKind.FAULT) {
        Optional<FaultSpan> span = left.stream().filter(each -> isOf(each, event)).findFirst();
        span.ifPresent(found -> {
          spans.put(event.id(), found);
          left.remove(found);
        });
      }
    }
  }

  private static boolean isOf(FaultSpan span, Handled event) {
    return span.from() == event.time() && span.isOfType(event.type());
  }

  /** Describes the fault that an event starts, unless it was skipped or only prunes a message. */
  Optional<String> words(Handled event) {
    return Optional.ofNullable(spans.get(event.id()))
        .filter(span -> !span.id().startsWith(MessageDeliveryPruner.LOST))
        .map(this::words);
  }

  private String words(FaultSpan span) {
    FaultAction action = actions.get(span.id());
    // The labels of other cuts have a word for the fault: "isolate n1", "cut n1 → n2".
    boolean listsSides =
        action != null
            && action.effect() instanceof Effect.Partition(Cut cut)
            && (cut instanceof Cut.Groups || cut instanceof Cut.Split);
    String label = listsSides ? span.title() : span.label();
    return action != null && action.effect() instanceof Effect.MessageFault fault
        ? label + words(fault)
        : label + length(span, action);
  }

  /** Gives no length for a fault that was cut short, since it would contradict the scenario. */
  private String length(FaultSpan span, @Nullable FaultAction action) {
    Duration actual = Duration.ofNanos(span.to() - span.from());
    boolean isCutShort =
        action != null
            && action.duration().filter(stated -> stated.compareTo(actual) > 0).isPresent();
    return isCutShort && span.to() == faultPhaseEnd
        ? " until the end of the fault phase"
        : " for " + Durations.format(actual.toNanos());
  }

  private static String words(Effect.MessageFault fault) {
    String times = fault.count() == 1 ? "" : ", " + fault.count() + " times";
    return switch (fault.fate()) {
      case Fate.Delay(var by) -> " by " + Durations.format(by.toNanos()) + times;
      case Fate.Duplicate(var after) -> " after " + Durations.format(after.toNanos()) + times;
      case Fate.Drop drop -> times;
      case Fate.Corrupt corrupt -> times;
    };
  }
}
