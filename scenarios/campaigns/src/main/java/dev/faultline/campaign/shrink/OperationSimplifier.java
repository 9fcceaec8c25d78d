package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Field;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.PlannedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simplifies randomly drawn operations, and reduces the number of clients. */
final class OperationSimplifier {
  /** With more operations than this, a simpler one is not worth the runs of coarse shrinking. */
  private static final int FEW_OPERATIONS = 20;

  private OperationSimplifier() {}

  /** Returns copies with one simpler operation, which leave the clients and all names unchanged. */
  static List<Scenario> withSimplerOperation(Scenario scenario, Protocols protocols) {
    return protocols.service(scenario).stream()
        .filter(service -> scenario.operations().size() <= FEW_OPERATIONS)
        .flatMap(service -> simplerOperations(scenario, service))
        .toList();
  }

  /** Returns copies of the scenario with simpler operations or fewer clients, simplest first. */
  static List<Scenario> simpler(Scenario scenario, Protocols protocols) {
    return scenario.operations().isEmpty()
        ? List.of()
        : protocols.service(scenario).map(used -> simpler(scenario, used)).orElse(List.of());
  }

  private static List<Scenario> simpler(Scenario scenario, Service service) {
    return Stream.of(
            Stream.of(withCanonicalNames(scenario, service)),
            fewerClients(scenario),
            simplerOperations(scenario, service))
        .flatMap(all -> all)
        .filter(other -> !other.equals(scenario))
        .toList();
  }

  /** Renames keys to k1, k2, … and values to v1, v2, …, in order of appearance. */
  private static Scenario withCanonicalNames(Scenario scenario, Service service) {
    Renamer keys = new Renamer("k");
    Renamer values = new Renamer("v");
    return mapped(
        scenario,
        each -> new PlannedOperation(each.at(), each.client(), plain(each, service, keys, values)));
  }

  private static Record plain(
      PlannedOperation planned, Service service, Renamer keys, Renamer values) {
    if (planned.operation() instanceof CustomOperation custom) {
      return new CustomOperation(
          custom.name(),
          (String) values.rename(custom.requestId()),
          (String) keys.rename(custom.key()),
          custom.seed());
    }
    Kind kind = service.kind(planned.operation());
    RecordShape shape = RecordShape.of(kind.type());
    List<Object> plain = new ArrayList<>();
    for (Field field : kind.fields()) {
      Object value = kind.values(planned.operation()).get(field.name());
      plain.add((field.isKey() ? keys : values).rename(value));
    }
    return (Record) shape.make(plain.toArray());
  }

  /** Maps each distinct string to a letter followed by a number. */
  private static final class Renamer {
    private final String letter;
    private final Map<String, String> words = new HashMap<>();

    Renamer(String letter) {
      this.letter = letter;
    }

    Object rename(@Nullable Object value) {
      return switch (value) {
        case String text -> words.computeIfAbsent(text, t -> letter + (words.size() + 1));
        case List<?> list -> list.stream().map(this::rename).toList();
        case null, default -> Objects.requireNonNull(value);
      };
    }
  }

  /** Renames the clients to c1, c2, … in order of appearance. */
  static Scenario renumberClients(Scenario scenario) {
    return withClients(scenario, firstClients(scenario));
  }

  private static Map<NodeId, NodeId> firstClients(Scenario scenario) {
    Map<NodeId, NodeId> names = new LinkedHashMap<>();
    for (PlannedOperation each : scenario.operations()) {
      names.computeIfAbsent(each.client(), client -> NodeId.of("c" + (names.size() + 1)));
    }
    return names;
  }

  /** Returns copies with the clients renumbered, or with one client merged into the first. */
  private static Stream<Scenario> fewerClients(Scenario scenario) {
    Map<NodeId, NodeId> first = firstClients(scenario);
    List<Scenario> fewer = new ArrayList<>(List.of(withClients(scenario, first)));
    for (NodeId client : first.keySet()) {
      Map<NodeId, NodeId> merged = new LinkedHashMap<>(first);
      merged.put(client, NodeId.of("c1"));
      fewer.add(withClients(scenario, merged));
    }
    return fewer.stream().flatMap(each -> Stream.of(withoutIdleClients(each), each).distinct());
  }

  /** Removes the clients after the last one that has an operation, which lowers the cost. */
  private static Scenario withoutIdleClients(Scenario scenario) {
    return scenario.edited(draft -> draft.workload = ScenarioEditor.clients(scenario, scenario));
  }

  /** Renames clients, both in operations and in the targets of faults. */
  private static Scenario withClients(Scenario scenario, Map<NodeId, NodeId> names) {
    Scenario renamed =
        mapped(
            scenario,
            each ->
                new PlannedOperation(
                    each.at(), names.getOrDefault(each.client(), each.client()), each.operation()));
    List<FaultAction> actions = ScenarioEditor.actions(scenario);
    List<FaultAction> others = actions.stream().map(action -> retargeted(names, action)).toList();
    return others.equals(actions) ? renamed : ScenarioEditor.withActions(renamed, others);
  }

  private static FaultAction retargeted(Map<NodeId, NodeId> names, FaultAction action) {
    List<NodeId> targets = ScenarioEditor.targets(action.effect());
    if (targets.stream().noneMatch(names::containsKey)) {
      return action;
    }
    List<NodeId> others =
        targets.stream().map(node -> names.getOrDefault(node, node)).distinct().sorted().toList();
    return ScenarioEditor.withEffect(action, action.effect().aimedAt(new Target.Named(others)));
  }

  /** Returns copies of the scenario in which one operation is replaced with a simpler one. */
  private static Stream<Scenario> simplerOperations(Scenario scenario, Service service) {
    return scenario.operations().stream()
        .flatMap(operation ->
            service.simpler(operation.operation()).stream()
                .map(simpler -> new PlannedOperation(operation.at(), operation.client(), simpler))
                .map(other -> mapped(scenario, each -> each == operation ? other : each)));
  }

  private static Scenario mapped(Scenario scenario, UnaryOperator<PlannedOperation> change) {
    return ScenarioEditor.withOperations(
        scenario, scenario.operations().stream().map(change).toList());
  }
}
