package dev.faultline.campaign.shrink;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Reads and edits the explicit faults and operations of a recorded scenario. */
final class ScenarioEditor {
  private ScenarioEditor() {}

  /** Returns the scenario's explicit faults: those that occur once. */
  static List<FaultAction> actions(Scenario scenario) {
    return scenario.faults().stream()
        .flatMap(fault -> fault instanceof Fault.Once once ? Stream.of(once.action()) : Stream.of())
        .toList();
  }

  /** Returns the number of faults and listed operations. */
  static int entries(Scenario scenario) {
    return scenario.faults().size() + scenario.operations().size();
  }

  static Scenario withActions(Scenario scenario, List<FaultAction> actions) {
    return scenario.edited(
        draft -> draft.faults = actions.stream().<Fault>map(Fault.Once::new).toList());
  }

  /**
   * Returns a copy with these operations. An empty list also removes the clients, which would
   * otherwise generate their own operations.
   */
  static Scenario withOperations(Scenario scenario, List<PlannedOperation> operations) {
    return scenario.edited(draft -> {
      draft.operations = operations;
      if (operations.isEmpty()) {
        draft.workload = Optional.empty();
      }
    });
  }

  /** Returns the earliest time at which a fault can start. */
  static Duration time(FaultAction action) {
    return action.start() instanceof StartCondition.At(Duration time)
        ? time
        : CallTrigger.of(action.start()).map(CallTrigger::from).orElse(Duration.ZERO);
  }

  /** Returns the named targets of a fault; empty for partitions and message faults. */
  static List<NodeId> targets(Effect effect) {
    return effect.aim().orElse(null) instanceof Target.Named(List<NodeId> nodes)
        ? nodes
        : List.of();
  }

  /** Returns the sorted times of explicit faults and operations, in virtual nanoseconds. */
  static List<Long> times(Scenario scenario) {
    return Stream.concat(
            actions(scenario).stream()
                .filter(action -> action.start() instanceof StartCondition.At)
                .map(ScenarioEditor::time),
            scenario.operations().stream().map(PlannedOperation::at))
        .map(Duration::toNanos)
        .distinct()
        .sorted()
        .toList();
  }

  static FaultAction at(FaultAction action, Duration time) {
    return withAnchor(action, new StartCondition.At(time));
  }

  static FaultAction withAnchor(FaultAction action, StartCondition anchor) {
    return new FaultAction(action.id(), anchor, action.duration(), action.effect());
  }

  static FaultAction withEffect(FaultAction action, Effect effect) {
    return new FaultAction(action.id(), action.start(), action.duration(), effect);
  }

  static Effect withFate(Effect.MessageFault fault, Effect.Fate fate) {
    return new Effect.MessageFault(fate, fault.from(), fault.to(), fault.message(), fault.count());
  }

  static PlannedOperation at(PlannedOperation planned, Duration time) {
    return new PlannedOperation(time, planned.client(), planned.operation());
  }

  /**
   * Returns a default workload with just enough clients for the scenario's listed operations; empty
   * if it lists none.
   *
   * @param defaults supplies the default client settings
   */
  static Optional<WorkloadSettings> clients(Scenario scenario, Scenario defaults) {
    int last =
        scenario.operations().stream()
            .mapToInt(operation -> Integer.parseInt(operation.client().name().substring(1)))
            .max()
            .orElse(0);
    return last == 0 ? Optional.empty() : defaults.workload().map(usual -> usual.withClients(last));
  }

  /** Returns a copy in which all times, including the end, are mapped by the function. */
  static Scenario moved(Scenario scenario, LongUnaryOperator move) {
    List<FaultAction> actions =
        actions(scenario).stream()
            .map(action ->
                action.start() instanceof StartCondition.At(Duration time)
                    ? at(action, moved(time, move))
                    : action)
            .toList();
    List<PlannedOperation> operations =
        scenario.operations().stream().map(each -> at(each, moved(each.at(), move))).toList();
    return withOperations(withActions(scenario, actions), operations)
        .edited(draft -> draft.duration = moved(scenario.duration(), move));
  }

  private static Duration moved(Duration time, LongUnaryOperator move) {
    return Duration.ofNanos(move.applyAsLong(time.toNanos()));
  }

  static FaultAction lasting(FaultAction action, Optional<Duration> faultDuration) {
    return new FaultAction(action.id(), action.start(), faultDuration, action.effect());
  }

  /** Returns one copy of the scenario for each replacement of each of its explicit faults. */
  static List<Scenario> withOneFault(
      Scenario scenario, Function<FaultAction, Stream<FaultAction>> replacements) {
    return withOneReplaced(actions(scenario), replacements)
        .map(actions -> withActions(scenario, actions))
        .toList();
  }

  /** Returns one copy of the list for each replacement that changes one of its items. */
  static <T> Stream<List<T>> withOneReplaced(List<T> items, Function<T, Stream<T>> replacements) {
    List<List<T>> copies = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      for (T replacement : replacements.apply(items.get(i)).toList()) {
        if (!replacement.equals(items.get(i))) {
          List<T> copy = new ArrayList<>(items);
          copy.set(i, replacement);
          copies.add(copy);
        }
      }
    }
    return copies.stream();
  }
}
