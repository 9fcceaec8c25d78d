package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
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

/** Puts plain operations of few clients in the place of those that chance drew. */
final class Operations {
  private Operations() {}

  /** The scenario with simpler operations, in every possible way; the simplest first. */
  static List<Scenario> simpler(Scenario scenario, Protocols protocols) {
    return scenario.operations().isEmpty()
        ? List.of()
        : protocols.service(scenario).map(used -> simpler(scenario, used)).orElse(List.of());
  }

  private static List<Scenario> simpler(Scenario scenario, Service service) {
    return Stream.of(
            Stream.of(withPlainWords(scenario, service)),
            fewerClients(scenario),
            simplerOperations(scenario, service))
        .flatMap(all -> all)
        .filter(other -> !other.equals(scenario))
        .toList();
  }

  /** Keys k1, k2, … and values v1, v2, …, in the order in which they come. */
  private static Scenario withPlainWords(Scenario scenario, Service service) {
    Words keys = new Words("k");
    Words values = new Words("v");
    return mapped(
        scenario,
        each -> new PlannedOperation(each.at(), each.client(), plain(each, service, keys, values)));
  }

  private static Record plain(PlannedOperation planned, Service service, Words keys, Words values) {
    Kind kind = service.kind(planned.operation());
    RecordShape shape = RecordShape.of(kind.type());
    List<Object> plain = new ArrayList<>();
    for (Field field : kind.fields()) {
      Object value = kind.values(planned.operation()).get(field.name());
      plain.add((field.isKey() ? keys : values).inPlaceOf(value));
    }
    return (Record) shape.make(plain.toArray());
  }

  /** A letter with numbers for every other text. */
  private static final class Words {
    private final String letter;
    private final Map<String, String> words = new HashMap<>();

    Words(String letter) {
      this.letter = letter;
    }

    Object inPlaceOf(@Nullable Object value) {
      return switch (value) {
        case String text -> words.computeIfAbsent(text, t -> letter + (words.size() + 1));
        case List<?> list -> list.stream().map(this::inPlaceOf).toList();
        case null, default -> Objects.requireNonNull(value);
      };
    }
  }

  /** The clients c1, c2, … in the order in which they come. */
  static Scenario withFirstClients(Scenario scenario) {
    return withClients(scenario, firstClients(scenario));
  }

  private static Map<NodeId, NodeId> firstClients(Scenario scenario) {
    Map<NodeId, NodeId> names = new LinkedHashMap<>();
    for (PlannedOperation each : scenario.operations()) {
      names.computeIfAbsent(each.client(), client -> NodeId.of("c" + (names.size() + 1)));
    }
    return names;
  }

  /** Under other names, or one of them does the first one's work too. */
  private static Stream<Scenario> fewerClients(Scenario scenario) {
    Map<NodeId, NodeId> first = firstClients(scenario);
    List<Scenario> fewer = new ArrayList<>(List.of(withClients(scenario, first)));
    for (NodeId client : first.keySet()) {
      Map<NodeId, NodeId> merged = new LinkedHashMap<>(first);
      merged.put(client, NodeId.of("c1"));
      fewer.add(withClients(scenario, merged));
    }
    return fewer.stream();
  }

  /** Faults that hit one of them go with its operations. */
  private static Scenario withClients(Scenario scenario, Map<NodeId, NodeId> names) {
    Scenario renamed =
        mapped(
            scenario,
            each ->
                new PlannedOperation(
                    each.at(), names.getOrDefault(each.client(), each.client()), each.operation()));
    List<FaultAction> actions = Parts.actions(scenario);
    List<FaultAction> others = actions.stream().map(action -> hitting(names, action)).toList();
    return others.equals(actions) ? renamed : Parts.withActions(renamed, others);
  }

  private static FaultAction hitting(Map<NodeId, NodeId> names, FaultAction action) {
    List<NodeId> hit = Parts.hit(action.effect());
    if (hit.stream().noneMatch(names::containsKey)) {
      return action;
    }
    List<NodeId> others =
        hit.stream().map(node -> names.getOrDefault(node, node)).distinct().sorted().toList();
    return new FaultAction(
        action.id(),
        action.anchor(),
        action.lasts(),
        action.effect().aimedAt(new Target.Named(others)));
  }

  /** One operation is simpler. */
  private static Stream<Scenario> simplerOperations(Scenario scenario, Service service) {
    return scenario.operations().stream()
        .flatMap(operation ->
            service.simpler(operation.operation()).stream()
                .map(simpler -> new PlannedOperation(operation.at(), operation.client(), simpler))
                .map(other -> mapped(scenario, each -> each == operation ? other : each)));
  }

  private static Scenario mapped(Scenario scenario, UnaryOperator<PlannedOperation> change) {
    return Parts.withOperations(scenario, scenario.operations().stream().map(change).toList());
  }
}
